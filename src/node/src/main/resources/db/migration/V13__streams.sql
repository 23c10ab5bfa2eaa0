-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- The entities in io.parley.persistence.index describe the columns.
CREATE TABLE IF NOT EXISTS parley_stream (
    id          BIGINT       NOT NULL,
    name        VARCHAR(128) NOT NULL,
    entries     BIGINT       NOT NULL,
    size_bytes  BIGINT       NOT NULL,
    first_id    BIGINT       NOT NULL,
    first_stamp BIGINT       NOT NULL,
    last_id     BIGINT       NOT NULL,
    last_stamp  BIGINT       NOT NULL,
    CONSTRAINT parley_stream_pk PRIMARY KEY (id)
);

CREATE TABLE IF NOT EXISTS parley_unsized_entry (
    id BIGINT NOT NULL,
    CONSTRAINT parley_unsized_entry_pk PRIMARY KEY (id)
);

CREATE TABLE IF NOT EXISTS parley_stream_run (
    last_id   BIGINT  NOT NULL,
    first_id  BIGINT  NOT NULL,
    stream_no INTEGER NOT NULL,
    CONSTRAINT parley_stream_run_pk PRIMARY KEY (last_id)
);
CREATE INDEX IF NOT EXISTS parley_stream_run_stream ON parley_stream_run (stream_no, first_id);

CREATE TABLE IF NOT EXISTS parley_entry_key (
    id        BIGINT  NOT NULL,
    hash_high BIGINT  NOT NULL,
    hash_low  BIGINT  NOT NULL,
    stream_no INTEGER NOT NULL,
    CONSTRAINT parley_entry_key_pk PRIMARY KEY (hash_high, id)
);

CREATE TABLE IF NOT EXISTS parley_identity (
    id        BIGINT NOT NULL,
    hash_high BIGINT NOT NULL,
    hash_low  BIGINT NOT NULL,
    version   BIGINT NOT NULL,
    stamp     BIGINT NOT NULL,
    CONSTRAINT parley_identity_pk PRIMARY KEY (id)
);
CREATE INDEX IF NOT EXISTS parley_identity_hash ON parley_identity (hash_high);

CREATE TABLE IF NOT EXISTS parley_source_range (
    source_hash    UUID   NOT NULL,
    last_sequence  BIGINT NOT NULL,
    first_sequence BIGINT NOT NULL,
    CONSTRAINT parley_source_range_pk PRIMARY KEY (source_hash, last_sequence)
);

-- Patterns of the streams and names that a user is restricted to; null: no restriction.
ALTER TABLE parley_user ADD COLUMN IF NOT EXISTS rights VARCHAR(4000);
