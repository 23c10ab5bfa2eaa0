-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- No log was cut before this version, so the table is empty. H2 would add a column by a copy, which is not atomic.
DROP TABLE IF EXISTS parley_log_start;
CREATE TABLE parley_log_start (
    origin_no      INTEGER NOT NULL,
    first_sequence BIGINT  NOT NULL,
    content        BYTEA   NOT NULL,
    CONSTRAINT parley_log_start_pk PRIMARY KEY (origin_no),
    CONSTRAINT parley_log_start_tile CHECK (first_sequence >= 0 AND MOD(first_sequence, 256) = 0)
);

-- What this node no longer has of an origin; nothing if it has no row.
CREATE TABLE IF NOT EXISTS parley_pruning (
    origin_no INTEGER NOT NULL,
    content   BYTEA   NOT NULL,
    CONSTRAINT parley_pruning_pk PRIMARY KEY (origin_no)
);

-- Finds a stream's oldest body among all origins.
CREATE INDEX IF NOT EXISTS parley_stream_name ON parley_stream (name);
