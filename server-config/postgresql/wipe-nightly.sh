#!/bin/bash
# Runs wipe.sql once a day if an erasure waits for it. The number at the end of the host's name, plus one, is the hour in UTC.
export PGHOST=127.0.0.1 PGUSER=parley
due="SELECT coalesce(max(content) FILTER (WHERE name LIKE '%/due'), '0') <> coalesce(max(content) FILTER (WHERE name LIKE '%/done'), '0')
    FROM parley_local_record WHERE name LIKE 'erasure/script/%'"
trap exit TERM
while sleep $((86400 - ($(date +%s) - (${HOSTNAME##*-} + 1) * 3600) % 86400)) & wait $!; do
    [ "$(psql -Atc "$due")" != t ] || psql -v ON_ERROR_STOP=1 -f "${0%/*}/wipe.sql"
done
