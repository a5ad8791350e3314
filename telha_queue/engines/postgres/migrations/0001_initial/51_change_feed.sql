-- The feed holds the numbers above `oldest`, up to `newest`. Job writes never lock this row.
CREATE TABLE {schema}.feed (
    is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    oldest bigint NOT NULL DEFAULT 0,
    newest bigint NOT NULL DEFAULT 0
);
INSERT INTO {schema}.feed DEFAULT VALUES;
