-- The queue needs the rows of four tables. Triggers keep them in place when a tool empties or loads the tables.

CREATE OR REPLACE FUNCTION {schema}.restore_rows_v1() RETURNS void LANGUAGE sql AS $$
    INSERT INTO {schema}.meta SELECT WHERE NOT EXISTS (SELECT FROM {schema}.meta);
    INSERT INTO {schema}.feed SELECT WHERE NOT EXISTS (SELECT FROM {schema}.feed);
    INSERT INTO {schema}.access_tokens SELECT WHERE NOT EXISTS (SELECT FROM {schema}.access_tokens);
    INSERT INTO {schema}.migration SELECT generate_series(1, 2) EXCEPT SELECT telha_version FROM {schema}.migration;
$$;

CREATE OR REPLACE FUNCTION {schema}.refill_v1() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF pg_trigger_depth() = 1 THEN  -- not for the DELETE in replace_row_v1
        PERFORM {schema}.restore_rows_v1();
    END IF;
    RETURN NULL;
END $$;

-- A row from a data-only restore or from a publisher replaces the default one instead of conflicting with it.
CREATE OR REPLACE FUNCTION {schema}.replace_row_v1() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'migration' THEN
        DELETE FROM {schema}.migration WHERE telha_version = NEW.telha_version;
    ELSE
        EXECUTE 'DELETE FROM {schema}.' || quote_ident(TG_TABLE_NAME);
    END IF;
    RETURN NEW;
END $$;
