#!/usr/bin/env bash
# How long one of three nodes takes to restart with a thousand and a million entries of 100 B, and to fetch the million without its database.
# The entries are appended one by one, and the files are compared with the fetched copy. Needs wrk.
#
#   bash src/jmh/million.sh
source "$(dirname "$0")/wrk.sh"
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

entries() { curl -sf -m 30 "$first/stats" | grep -o '"entries":"\?[0-9]*' | grep -o '[0-9]*$'; }
file_bytes() { wc -c < "$cluster/$1/data/parley.mv.db"; }

append_up_to() { # entries, connections
  while (($(entries) < $1)); do measure "$2" 1 "$scratch/small.lua" "$append" > /dev/null; done
  # The last requests may still be on their way.
  sleep 1
  echo "The log has $(entries) entries"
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
start_nodes
write_scripts
sed 's/, 200)/, 100)/' "$scratch/append.lua" > "$scratch/small.lua"
echo "$machine"
append_up_to 1000 16
restart "A thousand entries"
append_up_to 1000000 64
restart "A million entries"
restart "No database" "$cluster/n3/data"
# H2 writes its file up to ten seconds late.
sleep 12
echo "$(file_bytes n1) $(file_bytes n2) $(file_bytes n3)" |
  awk '{ printf "Files: written %d MB, pushed %d MB, fetched %d MB; the larger one / fetched: %.2f\n", $1 / 1e6, $2 / 1e6, $3 / 1e6, ($1 > $2 ? $1 : $2) / $3 }'
