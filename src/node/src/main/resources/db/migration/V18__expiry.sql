-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- The registers that have a value and an expiry time, in microseconds. A row is deleted with its cell.
CREATE TABLE IF NOT EXISTS parley_expiry (
    id      BIGINT NOT NULL,
    expires BIGINT NOT NULL,
    CONSTRAINT parley_expiry_pk PRIMARY KEY (id),
    CONSTRAINT parley_expiry_cell FOREIGN KEY (id) REFERENCES parley_cell (id) ON DELETE CASCADE
);
CREATE INDEX IF NOT EXISTS parley_expiry_time ON parley_expiry (expires, id);
