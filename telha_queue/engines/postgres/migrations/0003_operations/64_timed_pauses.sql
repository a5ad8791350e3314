-- A timed pause is a row of `pause` with one of pause_end. Every lease and report first deletes those that have ended,
-- so the functions that read `pause` need no time, and the processes of earlier releases resume too.

-- Returns whether any pause has ended. Call it before taking the scheduler lock.
CREATE FUNCTION {schema}.end_pauses_v1(p_now bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM {schema}.pause_end e WHERE until <= p_now
        AND at = (SELECT at FROM {schema}.pause WHERE scope = e.scope AND kind = e.kind) LIMIT 1;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    BEGIN
        LOCK TABLE {schema}.pause IN SHARE ROW EXCLUSIVE MODE;  -- waits for a call that extends one; leases only read
        DELETE FROM {schema}.pause p USING {schema}.pause_end e
        WHERE (p.scope, p.kind, p.at) = (e.scope, e.kind, e.at) AND e.until <= p_now;
    EXCEPTION WHEN insufficient_privilege OR read_only_sql_transaction THEN
        RETURN false;  -- a client that only reads sees the pause until another one ends it
    END;
    RETURN true;
END $$;

-- Pausing again removes the end, because an earlier release pauses indefinitely. This one then stores the end again.
CREATE FUNCTION {schema}.pause_again_v1() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM {schema}.pause_end e USING {schema}.pause p
    WHERE (e.scope, e.kind) = (NEW.scope, NEW.kind) AND (p.scope, p.kind) = (NEW.scope, NEW.kind);
    RETURN NEW;
END $$;
CREATE TRIGGER pause_again BEFORE INSERT ON {schema}.pause FOR EACH ROW EXECUTE FUNCTION {schema}.pause_again_v1();

-- A pause changes which job a budget keeps room for, and so when the lanes of other kinds open.
CREATE FUNCTION {schema}.pause_changed_v1() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    p {schema}.pause := coalesce(NEW, OLD);
BEGIN
    IF EXISTS (SELECT FROM {schema}.limit_budget WHERE p.kind = '' OR width_bucket(p.kind, kind_bounds) % 2 = 1) THEN
        PERFORM {schema}.reconsider_v1(nullif(p.scope, ''), NULL, NULL, false);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER pause_changed AFTER INSERT OR DELETE ON {schema}.pause
FOR EACH ROW EXECUTE FUNCTION {schema}.pause_changed_v1();
