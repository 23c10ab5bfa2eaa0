-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- The files of all indexes, in pages. The package io.parley.segment describes them.
CREATE TABLE IF NOT EXISTS parley_segment_page (
    index_name VARCHAR(200) NOT NULL,
    file_no    BIGINT       NOT NULL,
    page_no    INTEGER      NOT NULL,
    content    BYTEA        NOT NULL,
    CONSTRAINT parley_segment_page_pk PRIMARY KEY (index_name, file_no, page_no)
);
