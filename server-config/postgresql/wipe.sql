-- Removes erased data from PostgreSQL's files. Read ../erasure.md first, then run as a superuser:
--     psql -v ON_ERROR_STOP=1 -f wipe.sql parley

-- The planner's statistics hold samples of rows.
DELETE FROM pg_statistic WHERE starelid IN ('parley_entry'::regclass, 'parley_idempotent_answer'::regclass);
ANALYZE parley_entry, parley_entry_key, parley_idempotent_answer;

-- A plain VACUUM marks space as free, and leaves the bytes in it.
VACUUM FULL parley_entry, parley_entry_key, parley_idempotent_answer, pg_statistic;

-- Lets go of the write-ahead log that was written so far.
SELECT pg_switch_wal();
CHECKPOINT;
