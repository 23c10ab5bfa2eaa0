-- Runs unchanged on H2 and on PostgreSQL: standard SQL.
-- What happened to this node and to those that it knows, the newest with the greatest number; old ones are removed.
CREATE TABLE parley_event (
    id     BIGINT       NOT NULL PRIMARY KEY,
    micros BIGINT       NOT NULL,
    kind   VARCHAR(32)  NOT NULL,
    node   VARCHAR(64)  NOT NULL,
    text   VARCHAR(500) NOT NULL
);
