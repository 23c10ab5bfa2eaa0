#!/usr/bin/env bash
# How long one of three nodes takes to restart with a thousand and a million entries of 100 B, and to fetch the million without its database.
#
#   bash src/jmh/million.sh
source "$(dirname "$0")/nodes.sh"
first=http://127.0.0.1:18080/parley/api/v1
third=http://127.0.0.1:18082/parley/api/v1

now() { date +%s%3N; }
digest() { curl -sf -m 30 "$1/replica" | grep -o '"stateDigest":"[0-9a-f]*"'; }
answers() { digest "$third" > /dev/null; }
is_equal() { [ "$(digest "$third")" = "$wanted" ]; }
has_ended() { ! kill -0 "$1" 2> /dev/null; }
has_said() { [ "$(grep -c "$1" "$scratch/run.log")" -ge "$restarts" ]; }

await() { # a command that is to succeed
  local end=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < end)) || { echo "$*: not within 300 s" >&2; exit 1; }
    sleep 0.2
  done
}

append() { # thousands of entries
  for ((n = 0; n < $1; n++)); do
    curl -sf -m 60 -o /dev/null -H 'Content-Type: application/x-ndjson' --data-binary "@$scratch/lines" "$first/log/entries"
  done
  wanted=$(digest "$first")
  await is_equal
}

# The run command starts the node again.
restart() { # what to call it, and a folder to delete meanwhile
  local process began answered
  process=$(process_of n3)
  restarts=$((restarts + 1))
  kill "$process"
  await has_ended "$process"
  if [ $# -gt 1 ]; then rm -rf "$2"; fi
  await has_said '^n3 ended'
  began=$(now)
  await answers
  answered=$(now)
  await is_equal
  echo "$1: answers after $((answered - began)) ms, and has everything $(($(now) - answered)) ms later"
  await has_said '^n3 is back'
}

restarts=0
seq -f '"%098g"' 1000 > "$scratch/lines"
start_nodes
echo "$machine"
append 1
restart "A thousand entries"
append 999
restart "A million entries"
restart "No database" "$cluster/n3/data"
