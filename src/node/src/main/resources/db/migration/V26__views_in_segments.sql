-- Runs unchanged on H2 and on PostgreSQL. Can run again after a failure.
-- Views are built again in parley_segment_page. Later erasures cannot find their old rows, so the files are wiped of those.
CREATE TABLE IF NOT EXISTS parley_view_row (id BYTEA NOT NULL);

INSERT INTO parley_setting (name, content)
SELECT 'wipe.files', 'view rows'
WHERE EXISTS (SELECT 1 FROM parley_view_row)
  AND NOT EXISTS (SELECT 1 FROM parley_setting WHERE name = 'wipe.files');

DROP TABLE parley_view_row;
