-- Runs unchanged on H2 and on PostgreSQL: standard SQL, BYTEA, and IF NOT EXISTS, which both know. Can run again after a failure.
-- All cells but log entries: the content is what their canonical bytes hold. The id is the origin's number * 2^40 + the
-- version; size_bytes is null where a cell is only there to win against what was written before it.
CREATE TABLE IF NOT EXISTS parley_cell (
    id         BIGINT       NOT NULL,
    kind       INTEGER      NOT NULL,
    name       VARCHAR(400) NOT NULL,
    stamp      BIGINT       NOT NULL,
    size_bytes INTEGER,
    content    BYTEA        NOT NULL,
    CONSTRAINT parley_cell_pk PRIMARY KEY (id)
);
CREATE INDEX IF NOT EXISTS parley_cell_name ON parley_cell (kind, name, id);

-- The id is the origin's number * 2^40 + the sequence. The digest is the SHA-256 of the salt and the payload; entries that
-- are older than this table have an empty salt.
CREATE TABLE IF NOT EXISTS parley_entry (
    id         BIGINT       NOT NULL,
    version    BIGINT       NOT NULL,
    stamp      BIGINT       NOT NULL,
    media_type VARCHAR(510) NOT NULL,
    size_bytes INTEGER      NOT NULL,
    salt       BYTEA        NOT NULL,
    digest     BYTEA        NOT NULL,
    payload    BYTEA        NOT NULL,
    CONSTRAINT parley_entry_pk PRIMARY KEY (id)
);

-- Hashes of the logs' Merkle trees, 256 of 32 bytes in a row. The id is the origin's number * 2^40 + the level * 2^37 + the
-- tile's number at that level.
CREATE TABLE IF NOT EXISTS parley_tile (
    id     BIGINT NOT NULL,
    hashes BYTEA  NOT NULL,
    CONSTRAINT parley_tile_pk PRIMARY KEY (id)
);

-- The highest version of the protocol that a peer has said it speaks; 0: none yet.
ALTER TABLE parley_peer ADD COLUMN IF NOT EXISTS protocol INTEGER DEFAULT 0 NOT NULL;
