-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- The class io.parley.persistence.lookup.ChangedEntries describes the table.
CREATE TABLE IF NOT EXISTS parley_changed_entry (
    id      UUID  NOT NULL,
    content BYTEA NOT NULL,
    CONSTRAINT parley_changed_entry_pk PRIMARY KEY (id)
);

-- The log has all that these held. The node indexes it before it takes a request.
DROP TABLE IF EXISTS parley_entry_key;
DROP TABLE IF EXISTS parley_identity;
