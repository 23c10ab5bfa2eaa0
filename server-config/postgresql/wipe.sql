-- Removes erased data from PostgreSQL's files. Read src/docs/guides/erasure.md first, then run as the database's owner:
--     psql -v ON_ERROR_STOP=1 -f wipe.sql parley

SET statement_timeout = 0;
SET lock_timeout = '1min';

DO $$
BEGIN
    -- For anybody else, VACUUM would only warn and leave the statistics as they are.
    IF NOT (SELECT pg_has_role(datdba, 'usage') FROM pg_database WHERE datname = current_database()) THEN
        RAISE 'Run this script as the owner of the database %', current_database();
    END IF;
    -- The erasures that this run finishes. The node has deleted all their rows.
    PERFORM set_config('parley.due',
        coalesce((SELECT content FROM parley_local_record WHERE name = 'erasure/script/due'), '0'), false);
    PERFORM set_config('parley.statistics', pg_relation_filenode('pg_statistic')::text, false);
END
$$;

-- VACUUM keeps every row that an open transaction can still see.
CREATE OR REPLACE PROCEDURE pg_temp.await_older_transactions() AS $$
DECLARE
    now_xid xid := pg_current_xact_id()::xid;
    older text;
    told text;
BEGIN
    LOOP
        COMMIT;
        SELECT string_agg(who, ', ') INTO older FROM (
            SELECT 'process ' || pid AS who FROM pg_stat_activity
            WHERE pid <> pg_backend_pid() AND (age(backend_xid) >= age(now_xid)
                OR age(backend_xmin) >= age(now_xid) AND coalesce(datname = current_database(), true))
            UNION ALL
            SELECT 'replication slot ' || slot_name FROM pg_replication_slots WHERE age(xmin) >= age(now_xid)
        ) AS holders;
        EXIT WHEN older IS NULL;
        IF older IS DISTINCT FROM told THEN
            RAISE NOTICE 'Waiting for older transactions: %', older;
            told := older;
        END IF;
        PERFORM pg_sleep(0.2);
    END LOOP;
END
$$ LANGUAGE plpgsql;

CALL pg_temp.await_older_transactions();

-- The planner's statistics hold samples of rows, and ANALYZE keeps those of a table that is empty now.
-- Setting a column to its own type deletes them, and needs no superuser. It would also reset the column's storage and compression.
DO $$
DECLARE
    one record;
BEGIN
    FOR one IN
        SELECT c.oid::regclass AS name,
            string_agg(format('ALTER %1$I TYPE %2$s, ALTER %1$I SET STORAGE %3$s, ALTER %1$I SET COMPRESSION %4$s',
                attname, format_type(atttypid, atttypmod),
                CASE attstorage WHEN 'p' THEN 'plain' WHEN 'e' THEN 'external' WHEN 'm' THEN 'main' ELSE 'extended' END,
                CASE attcompression WHEN 'p' THEN 'pglz' WHEN 'l' THEN 'lz4' ELSE 'default' END), ', ') AS columns
        FROM pg_class c JOIN pg_attribute ON attrelid = c.oid
        WHERE relkind = 'r' AND relname LIKE 'parley\_%' AND pg_table_is_visible(c.oid) AND attnum > 0 AND NOT attisdropped
        GROUP BY c.oid
    LOOP
        EXECUTE format('ALTER TABLE %s %s', one.name, one.columns);
        EXECUTE format('ANALYZE %s', one.name);
        COMMIT;
    END LOOP;
    PERFORM set_config('parley.analyzed', 'on', false);
END
$$;

CALL pg_temp.await_older_transactions();

-- A plain VACUUM marks space as free, and leaves the bytes in it. These are the tables that can hold users' data, or hashes of it.
VACUUM FULL parley_entry, parley_cut_identity,
    parley_source_range, parley_source_producer, parley_idempotent_answer,
    parley_cell, parley_chunk, parley_state, parley_state_chunk, parley_missing_chunk,
    parley_stream, parley_segment_page, parley_entry_block, parley_local_record, parley_audit, parley_event, parley_user, pg_statistic;

-- A checkpoint deletes the files of the write-ahead log that end before it began.
DO $$
DECLARE
    segment text;
    ignore_wal boolean := current_setting('parley.ignore_wal', true) IS NOT DISTINCT FROM 'on';
BEGIN
    -- Without ON_ERROR_STOP, psql goes on after an error. VACUUM rewrites pg_statistic last.
    IF current_setting('parley.analyzed', true) IS DISTINCT FROM 'on'
        OR current_setting('parley.statistics') = pg_relation_filenode('pg_statistic')::text THEN
        RAISE 'An earlier statement has failed, so the files may still hold erased data';
    END IF;
    BEGIN
        PERFORM pg_control_checkpoint();
        segment := pg_walfile_name(pg_current_wal_insert_lsn());
        IF has_function_privilege(to_regproc('pg_switch_wal'), 'execute') THEN
            PERFORM pg_switch_wal();
        END IF;
        WHILE pg_walfile_name(pg_current_wal_insert_lsn()) = segment LOOP
            PERFORM pg_logical_emit_message(true, 'parley-wipe', repeat(' ', 262144));
        END LOOP;
    -- A managed server may forbid these functions, or lack them.
    EXCEPTION WHEN insufficient_privilege OR undefined_function OR feature_not_supported OR object_not_in_prerequisite_state THEN
        IF NOT ignore_wal THEN
            RAISE 'The tables are wiped, but the write-ahead log keeps erased data: %', SQLERRM
                USING HINT = 'To accept that, set parley.ignore_wal = on. See src/docs/guides/erasure.md.';
        END IF;
        segment := NULL;
    END;
    COMMIT;
    BEGIN
        CHECKPOINT;
    EXCEPTION WHEN insufficient_privilege THEN
        RAISE NOTICE 'Old WAL stays until the next checkpoint, which begins within %. To avoid that: GRANT pg_checkpoint TO %',
            current_setting('checkpoint_timeout'), current_user;
    END;
    WHILE segment IS NOT NULL LOOP
        EXIT WHEN (SELECT substr(redo_wal_file, 9) > substr(segment, 9) FROM pg_control_checkpoint());
        COMMIT;
        PERFORM pg_sleep(1);
    END LOOP;
    -- The files go just after the checkpoint is recorded.
    PERFORM pg_sleep(1);
    IF NOT ignore_wal AND current_setting('wal_recycle')::boolean THEN
        RAISE 'The tables are wiped, but recycled files of the write-ahead log keep erased data'
            USING HINT = 'Set wal_recycle = off, and run this script again. See src/docs/guides/erasure.md.';
    END IF;

    -- Tells the node.
    INSERT INTO parley_local_record (name, content) VALUES ('erasure/script/done', current_setting('parley.due'))
    ON CONFLICT (name) DO UPDATE SET content = excluded.content;
END
$$;
