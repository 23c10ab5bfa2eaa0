-- Runs unchanged on H2 and on PostgreSQL: standard SQL, and IF EXISTS, which both know. Can run again after a
-- failure.
-- What was in them is in parley_cell and parley_entry.
DROP TABLE IF EXISTS parley_log_entry;
DROP TABLE IF EXISTS parley_counter;
DROP TABLE IF EXISTS parley_register;
DROP TABLE IF EXISTS parley_checkpoint_cell;
