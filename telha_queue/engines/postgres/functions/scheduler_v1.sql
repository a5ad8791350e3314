-- The scheduler's functions of schema 3, which had no scan bound. A claim that is running during an upgrade calls them.

CREATE OR REPLACE FUNCTION {schema}.first_eligible_v1(
    s {schema}.search_v1, p_scope bytea, p_limited bytea[], p_free bytea[]
) RETURNS bytea LANGUAGE plpgsql AS $$
BEGIN
    RETURN {schema}.first_eligible_v2($1, $2, $3, $4, NULL);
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
    RETURN {schema}.first_in_turn_v2($1, $2, $3, $4, NULL);
END $$;

CREATE OR REPLACE FUNCTION {schema}.schedule_v1(
    p_n bigint, p_call bytea, p_version bigint, p_now bigint, p_scope bytea, p_kinds bytea[], p_max_bytes bigint,
    p_worker bytea, p_ttl bigint, p_filter bytea, p_continues boolean, p_has_pauses boolean
) RETURNS SETOF {schema}.claimed_v1 LANGUAGE plpgsql AS $$
BEGIN
    RETURN QUERY SELECT * FROM {schema}.schedule_v2($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, NULL, true);
END $$;
