-- The scheduler's functions of schema 3. Only a claim that is running during an upgrade calls them. Its lanes have yet
-- to be adopted, so they end it as unfinished, and its client calls again.

CREATE OR REPLACE FUNCTION {schema}.search_lanes_v1(s {schema}.search_v1, p_row tid, p_head {schema}.scope_head)
RETURNS bytea LANGUAGE plpgsql AS $$
BEGIN
    RETURN '';
END $$;

CREATE OR REPLACE FUNCTION {schema}.first_eligible_v1(
    s {schema}.search_v1, p_scope bytea, p_limited bytea[], p_free bytea[]
) RETURNS bytea LANGUAGE plpgsql AS $$
BEGIN
    RETURN '';
END $$;

CREATE OR REPLACE FUNCTION {schema}.next_ready_scope_v1(p_from bytea, p_before bytea, p_kinds bytea[])
RETURNS bytea LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN {schema}.next_ready_scope_v2($1, $2, $3, '');
END $$;

CREATE OR REPLACE FUNCTION {schema}.first_in_turn_v1(
    s {schema}.search_v1, p_from bytea, p_limited bytea[], p_free bytea[]
) RETURNS bytea LANGUAGE plpgsql AS $$
BEGIN
    RETURN '';
END $$;

CREATE OR REPLACE FUNCTION {schema}.schedule_v1(
    p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint,
    p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql AS $$
BEGIN
    RETURN NEXT {schema}.unfinished_claim_v1();
END $$;
