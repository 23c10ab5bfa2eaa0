-- Runs unchanged on H2 and on PostgreSQL: standard SQL.
-- Those who may log in at this node with a password. It never leaves the node.
CREATE TABLE parley_user (
    name     VARCHAR(64)  NOT NULL PRIMARY KEY,
    roles    VARCHAR(200) NOT NULL,
    password VARCHAR(255) NOT NULL
);

-- What administrators did and what was refused, the newest with the greatest number; old ones are removed.
CREATE TABLE parley_audit (
    id     BIGINT        NOT NULL PRIMARY KEY,
    micros BIGINT        NOT NULL,
    caller VARCHAR(400)  NOT NULL,
    sender VARCHAR(64)   NOT NULL,
    method VARCHAR(32)   NOT NULL,
    path   VARCHAR(1000) NOT NULL,
    status INTEGER       NOT NULL,
    times  BIGINT        NOT NULL,
    refusal BOOLEAN      NOT NULL
);
