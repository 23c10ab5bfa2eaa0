-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- A row with the signed heads of each log, named by its origin; the row 'keys' with the nodes' public keys; and the row
-- 'seed' with this node's private key, unless that is in a file.
CREATE TABLE IF NOT EXISTS parley_signing (
    name     VARCHAR(100) NOT NULL,
    content  BYTEA        NOT NULL,
    checksum BYTEA        NOT NULL,
    CONSTRAINT parley_signing_pk PRIMARY KEY (name)
);
