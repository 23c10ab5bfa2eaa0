#!/usr/bin/env bash
# How long one caller's appends take, alone and while a member with the secret sends 10,000 forgeries a second to three nodes. Needs wrk.
#
#   bash src/jmh/forged.sh [wildfly|payara] [seconds of warming, 90]
#
# The floor is the same flood while the nodes are split from the forger: they decrypt its messages, and drop them unread.
source "$(dirname "$0")/wrk.sh"
server=${1:-wildfly}
warming=${2:-90}
seconds=30

api() { # node (1 to 3), path, more for curl
  curl -sf -m 60 "http://127.0.0.1:$((18079 + $1))/parley/api/v1$2" "${@:3}"
}

split_from() { # JSON array
  for i in 1 2 3; do api "$i" /gossip -X PATCH -H 'Content-Type: application/json' -d "{\"splitFrom\":$1}" > /dev/null; done
}

# Appends one entry at a node, and prints its origin.
victim() {
  api "$1" /log/entries -H 'Content-Type: text/plain' -d true | sed 's/.*"origin":"\([^"]*\)".*/\1/'
}

beside() { # seconds
  local appends rate
  echo "$1" >&"$to_forger"
  appends=$(measure 1 "$1" "$scratch/append.lua" "$append")
  read -r -t 60 rate <&"$from_forger"
  echo "$appends, beside $rate forgeries a second"
}

start_nodes -Dparley.run.server="$server"
write_scripts
n2=$(victim 2)
n3=$(victim 3)
coproc java -XX:+UseSerialGC -cp 'target/parley/WEB-INF/classes:target/parley/WEB-INF/lib/*' src/test/java/io/parley/it/security/Forger.java \
  "$cluster/secret" 15704 127.0.0.1:15701 n1 "$n2" 1 n2 "$n3" 1 n3 "$n2" 1 2> "$scratch/forger.log"
started+=("$COPROC_PID")
exec {from_forger}<&"${COPROC[0]}" {to_forger}>&"${COPROC[1]}"
for i in 1 2 3; do
  api "$i" /peers/liar --retry 60 --retry-delay 1 --retry-all-errors > /dev/null || { cat "$scratch/forger.log" >&2; exit 1; }
done

echo "$server; $machine"
beside "$warming" > /dev/null
measure 1 "$warming" "$scratch/append.lua" "$append" > /dev/null
for turn in 1 2 3; do
  alone=$(measure 1 10 "$scratch/append.lua" "$append")
  flooded=$(beside "$seconds")
  split_from '["liar"]'
  floor=$(beside 10)
  split_from '[]'
  echo "Alone: $alone. Flooded: $flooded. Floor: $floor"
done
api 1 /metrics | grep -E '^parley_.*(dropped|refused).*reason.* [1-9]'
