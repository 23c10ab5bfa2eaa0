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

start_nodes() { # more options for the run command
  : > "$scratch/run.log"
  mvn -B -Prun "$goal" -Dcluster.directory="$cluster" -Dparley.run.http.port=18080 -Dparley.run.management.port=19990 -Dparley.run.port.step=1 \
    -Dparley.run.hazelcast.port=15701 "$@" > "$scratch/run.log" 2>&1 < /dev/null &
  local command=$! i
  started+=("$command")
  goal=exec:java@run-cluster
  for ((i = 0; ; i++)); do
    if grep -q '^Stop:' "$scratch/run.log"; then return; fi
    if ((i > 900)) || ! kill -0 "$command"; then
      cat "$scratch/run.log" >&2
      exit 1
    fi
    sleep 1
  done
}

process_of() { # node
  sed -n "s/^ *$1 .*(process \([0-9]*\).*/\1/p" "$scratch/run.log" | tail -n 1
}
