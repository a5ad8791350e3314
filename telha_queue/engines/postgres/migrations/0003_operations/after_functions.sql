-- The queue needs the rows of four tables; see functions/required_rows.sql.
-- ALWAYS includes subscribers, and tools that set session_replication_role to skip foreign keys.
DO $$
DECLARE
    v_table text;
BEGIN
    FOREACH v_table IN ARRAY ARRAY['feed', 'meta', 'access_tokens', 'migration'] LOOP
        EXECUTE format($triggers$
            CREATE TRIGGER refill AFTER DELETE OR TRUNCATE ON {schema}.%1$I EXECUTE FUNCTION {schema}.refill_v1();
            CREATE TRIGGER replace_row BEFORE INSERT ON {schema}.%1$I
            FOR EACH ROW EXECUTE FUNCTION {schema}.replace_row_v1();
            ALTER TABLE {schema}.%1$I ENABLE ALWAYS TRIGGER refill, ENABLE ALWAYS TRIGGER replace_row;
        $triggers$, v_table);
    END LOOP;
END $$;

CREATE TRIGGER pause_again BEFORE INSERT ON {schema}.pause FOR EACH ROW EXECUTE FUNCTION {schema}.pause_again_v1();
CREATE TRIGGER pause_changed AFTER INSERT OR DELETE ON {schema}.pause
FOR EACH ROW EXECUTE FUNCTION {schema}.pause_changed_v1();

-- Opens the lanes and scope heads of the control kinds that were closed before the upgrade.
INSERT INTO {schema}.lane_update SELECT scope, kind, job_group FROM {schema}.lane WHERE {schema}.is_control_v1(kind);
