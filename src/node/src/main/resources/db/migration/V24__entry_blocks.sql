-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- Up to 32 entries of one log, compressed as EntryBlock describes. The id is the origin's number * 2^40 + a sequence that
-- is a multiple of 32. An entry is either here or in parley_entry, whose older rows stay where they are.
CREATE TABLE IF NOT EXISTS parley_entry_block (
    id          BIGINT NOT NULL,
    first_stamp BIGINT NOT NULL,
    headers     BYTEA  NOT NULL,
    bodies      BYTEA  NOT NULL,
    CONSTRAINT parley_entry_block_pk PRIMARY KEY (id)
);
