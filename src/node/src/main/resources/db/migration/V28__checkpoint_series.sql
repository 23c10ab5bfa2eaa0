-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- The series of a complete checkpoint; null if it has none.
ALTER TABLE parley_global_checkpoint ADD COLUMN IF NOT EXISTS series VARCHAR(128);
