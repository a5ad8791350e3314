-- The latest announcement of each worker. `seen_at` is not indexed, so heartbeats are heap-only updates.
CREATE TABLE {schema}.worker (
    id bytea,
    started_at bigint,
    scope bytea NOT NULL,  -- empty if the worker leases from every scope
    seen_at bigint NOT NULL,
    details bytea NOT NULL,  -- JSON; see monitoring.py
    PRIMARY KEY (id, started_at)
) WITH (fillfactor = 50, vacuum_truncate = false);

-- GRANT ... ON ALL TABLES does not cover later tables, so copy the privileges that roles have on the jobs.
DO $$
DECLARE
    v_statement text;
BEGIN
    FOR v_statement IN
        SELECT 'GRANT ' || privilege_type || ' ON {schema}.worker TO '
            || CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END
        FROM pg_class, aclexplode(relacl) WHERE oid = '{schema}.job'::regclass
    LOOP
        EXECUTE v_statement;
    END LOOP;
END $$;
