-- PostgreSQL rejects UPDATE and DELETE on a published table that has neither a primary key nor a replica identity.
ALTER TABLE {schema}.count_delta REPLICA IDENTITY FULL;
ALTER TABLE {schema}.change REPLICA IDENTITY FULL;
ALTER TABLE {schema}.limit_start REPLICA IDENTITY FULL;
ALTER TABLE {schema}.lane_update REPLICA IDENTITY FULL;
