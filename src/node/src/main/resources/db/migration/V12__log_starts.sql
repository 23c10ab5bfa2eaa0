-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- Where an origin's stored log begins; at 0 if it has no row. A table of its own, because H2 adds a column by copying
-- the table, which is not atomic.
CREATE TABLE IF NOT EXISTS parley_log_start (
    origin_no      INTEGER NOT NULL,
    first_sequence BIGINT  NOT NULL,
    CONSTRAINT parley_log_start_pk PRIMARY KEY (origin_no),
    -- The entries of an unfinished tile prove each other, so a log begins with a tile.
    CONSTRAINT parley_log_start_tile CHECK (first_sequence >= 0 AND MOD(first_sequence, 256) = 0)
);
