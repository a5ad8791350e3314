-- Finished jobs by end time, for newest-first listings and retention. `moved_at` is the end time of a finished job.
CREATE INDEX job_ended ON {schema}.job (archived, state, moved_at, id) WHERE state >= 2;
-- This condition does not imply the one above, which keeps the planner from choosing `job_ended` for one scope.
CREATE INDEX job_ended_in_scope ON {schema}.job (scope, archived, state, moved_at, id) WHERE state NOT IN (0, 1);
DROP INDEX {schema}.job_finished;
