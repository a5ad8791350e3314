-- Finds when the pending jobs of a kind became ready or become due.
CREATE INDEX job_due ON {schema}.job (kind, not_before) WHERE not_before IS NOT NULL;
