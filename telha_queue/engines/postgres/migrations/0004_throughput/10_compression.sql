-- The default, pglz, takes half the time of storing a document. Existing values are not rewritten.
ALTER TABLE {schema}.job ALTER record SET COMPRESSION lz4;
ALTER TABLE {schema}.blob ALTER value SET COMPRESSION lz4;
