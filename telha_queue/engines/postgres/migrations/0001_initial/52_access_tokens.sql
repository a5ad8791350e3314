-- The tokens of `telha serve`, in the JSON format of a directory's token file. NULL until the first one is created.
CREATE TABLE {schema}.access_tokens (is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row), document bytea);
INSERT INTO {schema}.access_tokens DEFAULT VALUES;
