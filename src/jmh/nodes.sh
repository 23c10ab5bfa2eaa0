# Sourced by the scripts beside it: starts nodes, and ends everything in "started" on exit.
#
# The nodes are those of the run command, with new databases that are deleted at the end. They use the ports 18080 to 18082, 19990 to 19992 and
# 15701 to 15703.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

machine="$(nproc) processors, load before: $(cut -d' ' -f1 /proc/loadavg)"
mkdir -p target
scratch=$(mktemp -d "$PWD/target/measuring.XXXXXX")
cluster=$scratch/cluster
export CURL_HOME=$cluster
# GOAL=exec:java@run-cluster skips the build.
goal=${GOAL:-package}
started=()

stop_all() {
  for process in "${started[@]}"; do kill "$process" 2> /dev/null || true; done
  wait
  started=()
}

# A virtual machine's host may give the processors to others, and the load does not show that.
ticks() { awk 'NR == 1 { for (i = 2; i <= 9; i++) all += $i; print all, $9 }' /proc/stat 2> /dev/null || true; }
ticks_before=$(ticks)
say_stolen() {
  echo "$ticks_before $(ticks)" | awk '$3 > $1 { printf "The host kept the processors for %.0f %% of the time.\n", 100 * ($4 - $2) / ($3 - $1) }'
}
trap 'stop_all; rm -rf "$scratch"; say_stolen' EXIT

# Runs the run command of a checkout until the script ends, on ports that are higher by an offset.
start_cluster() { # checkout goal folder log offset options…
  local folder=$3 log=$4 offset=$5 command i
  : > "$log"
  mvn -B -f "$1/pom.xml" -Prun "$2" -Dcluster.directory="$folder" -Dparley.run.http.port=$((18080 + offset)) \
    -Dparley.run.management.port=$((19990 + offset)) -Dparley.run.port.step=1 -Dparley.run.hazelcast.port=$((15701 + offset)) \
    -Dparley.db.sync=false "${@:6}" > "$log" 2>&1 < /dev/null &
  command=$!
  started+=("$command")
  for ((i = 0; ; i++)); do
    if grep -q '^Stop:' "$log"; then return; fi
    if ((i > 900)) || ! kill -0 "$command"; then
      cat "$log" >&2
      exit 1
    fi
    sleep 1
  done
}

start_nodes() { # more options for the run command
  start_cluster "$PWD" "$goal" "$cluster" "$scratch/run.log" 0 "$@"
  goal=exec:java@run-cluster
}

process_of() { # node [log]
  sed -n "s/^ *$1 .*(process \([0-9]*\).*/\1/p" "${2:-$scratch/run.log}" | tail -n 1
}

# Microseconds of processor time that three nodes have used. Needs Linux.
used() { # [log]
  for name in n1 n2 n3; do cat "/proc/$(process_of $name "$@")/stat"; done |
    sed 's/.*) //' | awk -v ticks="$(getconf CLK_TCK)" '{ sum += $12 + $13 } END { printf "%.0f", sum * 1e6 / ticks }'
}
