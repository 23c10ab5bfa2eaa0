-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- Finds the cells that list an identity of a cut entry: the first 64 bits of its hash, and the cell's name.
CREATE TABLE IF NOT EXISTS parley_cut_identity (
    hash_high  BIGINT       NOT NULL,
    block_name VARCHAR(400) NOT NULL,
    CONSTRAINT parley_cut_identity_pk PRIMARY KEY (hash_high, block_name)
);
