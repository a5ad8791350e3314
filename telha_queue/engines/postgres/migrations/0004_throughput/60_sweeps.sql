-- Counts leased jobs for is_sweep_due_v1. Unlike a row, it leaves no dead versions. Any value is valid.
-- It belongs to a table so that it gets the same owner.
CREATE SEQUENCE {schema}.sweep_counter OWNED BY {schema}.lease_list.number;
