-- Runs unchanged on H2 and on PostgreSQL: standard SQL.
-- What an origin's cells take up, as io.parley.replica.Usage says; from now on each change keeps
-- it level. Here all of them are read once.
ALTER TABLE parley_origin ADD COLUMN names BIGINT DEFAULT 0 NOT NULL;
ALTER TABLE parley_origin ADD COLUMN used_bytes BIGINT DEFAULT 0 NOT NULL;

UPDATE parley_origin SET
    names = (SELECT COUNT(*) FROM parley_counter c WHERE c.origin_no = parley_origin.origin_no)
        + (SELECT COUNT(r.size_bytes) FROM parley_register r WHERE r.origin_no = parley_origin.origin_no),
    used_bytes = (SELECT COALESCE(SUM(96 + 3 * CHAR_LENGTH(e.media_type) + e.size_bytes), 0)
            FROM parley_log_entry e WHERE e.origin_no = parley_origin.origin_no)
        + (SELECT COALESCE(SUM(96 + 3 * CHAR_LENGTH(c.name)), 0)
            FROM parley_counter c WHERE c.origin_no = parley_origin.origin_no)
        + (SELECT COALESCE(SUM(96 + 3 * CHAR_LENGTH(r.name) + COALESCE(3 * CHAR_LENGTH(r.media_type) + r.size_bytes, 0)), 0)
            FROM parley_register r WHERE r.origin_no = parley_origin.origin_no)
        + (SELECT COALESCE(SUM(k.size_bytes), 0)
            FROM parley_checkpoint_cell k WHERE k.origin_no = parley_origin.origin_no);
