#!/usr/bin/env bash
# Shows the system calls of one append with parley.db.sync=true, and fails unless it was forced to disk before its answer. Needs strace, and the
# right to trace a process.
#
#   bash src/jmh/sync.sh [wildfly|payara]
source "$(dirname "$0")/nodes.sh"
command -v strace > /dev/null || { echo "strace: not found, want it to be installed" >&2; exit 1; }
append() { curl -sf -m 60 -o /dev/null -H 'Content-Type: text/plain' -d hello http://127.0.0.1:18080/parley/api/v1/log/entries; }

start_nodes -Dparley.run.server="${1:-wildfly}" -Dparley.run.nodes=1 -Dparley.db.sync=true
append
strace -f -y -s 16 -e trace=pwrite64,write,writev,fdatasync -o "$scratch/trace" -p "$(process_of n1)" 2> "$scratch/attached" &
started+=($!)
for ((i = 0; i < 100; i++)); do grep -qs attached "$scratch/attached" || sleep 0.1; done
append
stop_all

# The node also forces its log every second, so only the thread that wrote the record counts.
awk '
  /pwrite64\(.*parley\.redo>/ && !writer { writer = $1; print }
  /fdatasync\(.*parley\.redo>/ && $1 == writer { forced = 1; print }
  /HTTP\/1\.1 201/ { answered = 1; print; exit }
  END { print (forced && answered ? "Forced before the answer." : "NOT forced before the answer."); exit !(forced && answered) }
' "$scratch/trace"
