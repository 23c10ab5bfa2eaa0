-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- What a node keeps for itself and commits with its writes, such as the progress of a fork's resolution.
CREATE TABLE IF NOT EXISTS parley_local_record (
    name    VARCHAR(255)  NOT NULL,
    content VARCHAR(1000) NOT NULL,
    CONSTRAINT parley_local_record_pk PRIMARY KEY (name)
);
