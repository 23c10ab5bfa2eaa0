#!/usr/bin/env bash
# One node alone: what the API and a commit cost beside a static page, and what it costs to force each commit to disk. Needs Linux.
#
#   bash src/jmh/alone.sh [seconds of warming, 60]
source "$(dirname "$0")/wrk.sh"
warming=${1:-60}

written() { awk '/^write_bytes/ { print $2 }' "/proc/$(process_of n1)/io"; }
median() { awk "{ print $1 }" "$scratch/turns" | sort -n | sed -n 5p; }

echo "$machine"
for sync in false true; do
  start_nodes -Dparley.run.nodes=1 -Dparley.db.sync=$sync
  write_scripts
  measure 16 "$warming" "$scratch/append.lua" "$append" > /dev/null
  for connections in 1 16 64 256; do
    # H2 writes its file up to ten seconds late, so the load before must be the same.
    if ((connections == 1)); then measure 1 "$seconds" "$scratch/append.lua" "$append" > /dev/null; fi
    before=$(written)
    result=$(measure "$connections" "$seconds" "$scratch/append.lua" "$append")
    echo "Appends, parley.db.sync=$sync, $connections connections: $result; $((($(written) - before) / seconds / ${result%%/*})) B to disk for each"
  done
  if [ $sync = false ]; then
    for path in index.html api/v1/replica; do measure 16 $((2 * seconds)) "$scratch/read.lua" "$node/$path" > /dev/null; done
    # Short turns, because the machine's speed drifts.
    for ((turn = 0; turn < 9; turn++)); do
      page=$(measure 16 2 "$scratch/read.lua" "$node/index.html")
      replica=$(measure 16 2 "$scratch/read.lua" "$node/api/v1/replica")
      appends=$(measure 16 2 "$scratch/append.lua" "$append")
      echo "${page%%/*} ${replica%%/*} ${appends%%/*}"
    done > "$scratch/turns"
    echo "16 connections: static page $(median '$1')/s, GET /replica $(median '$2')/s, appends $(median '$3')/s"
    echo "GET /replica / static page: $(median '$2 / $1'); append / GET /replica: $(median '$3 / $2')"
  fi
  stop_all
  rm -rf "$cluster"
done
