#!/usr/bin/env bash
# One node alone: what the API and a commit cost beside a static page, and what it costs to force each commit to disk. Needs Linux.
#
#   bash src/jmh/alone.sh [seconds of warming, 60]
source "$(dirname "$0")/wrk.sh"
warming=${1:-60}

written() { awk '/^write_bytes/ { print $2 }' "/proc/$(process_of n1)/io"; }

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
    for path in index.html api/v1/replica; do
      measure 16 $((2 * seconds)) "$scratch/read.lua" "$node/$path" > /dev/null
      result=$(measure 16 "$seconds" "$scratch/read.lua" "$node/$path")
      echo "GET $path, 16 connections: $result"
    done
  fi
  stop_all
  rm -rf "$cluster"
done
