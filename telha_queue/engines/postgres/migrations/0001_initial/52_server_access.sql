-- Shared by every `telha serve` on this queue.
CREATE TABLE {schema}.access_tokens (
    is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    document bytea,  -- the JSON of a directory's token file; NULL until the first token is created
    version bytea,  -- random for each write of the document
    csrf_secret bytea NOT NULL DEFAULT uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())
);
INSERT INTO {schema}.access_tokens DEFAULT VALUES;
