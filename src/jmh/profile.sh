#!/usr/bin/env bash
# Where an append's processor time, allocations, thread switches and SQL statements go, at the writer and at a peer. Needs Linux.
#
#   bash src/jmh/profile.sh [seconds of warming, 90] [default|safe]
#
# The recordings stay in target/profile, for JDK Mission Control or "jfr print".
source "$(dirname "$0")/wrk.sh"
safe=false
[ "${2:-default}" = default ] || safe=true
recordings=$PWD/target/profile
mkdir -p "$recordings"

record() { # node name
  jcmd "$(process_of "$1")" JFR.start name="$2" settings=none +jdk.ExecutionSample#enabled=true +jdk.ExecutionSample#period=10ms \
    +jdk.ObjectAllocationSample#enabled=true +jdk.ObjectAllocationSample#throttle=100/s +jdk.ObjectAllocationSample#stackTrace=true > /dev/null
}

manage() { # node command
  local cli=(target/server/wildfly-[0-9]*/bin/jboss-cli.sh)
  JAVA_OPTS=-XX:TieredStopAtLevel=1 sh "${cli[0]}" --connect --controller="127.0.0.1:$((19989 + ${1#n}))" \
    --command="/subsystem=datasources/data-source=parley$2"
}

statements() { # node
  manage "$1" '/statistics=jdbc:read-attribute(name=PreparedStatementCacheAccessCount)' | sed -n 's/.*"result" => \([0-9]*\).*/\1/p'
}

# For each thread: its id, its kind, microseconds in the program and in the kernel, and how often it has waited.
threads() { # node
  local task files=()
  for task in "/proc/$(process_of "$1")"/task/*; do files+=("$task/stat" "$task/status"); done
  { cat "${files[@]}" 2> /dev/null || true; } | awk -v tick=$((1000000 / $(getconf CLK_TCK))) '
    /^[0-9]+ \(/ {
      id = $1; kind = /CompilerThre/ ? "compiler" : /VM Thread/ ? "collector" : /JFR/ ? "recorder" : "java"
      sub(/.*\) /, ""); user = $12 * tick; kernel = $13 * tick
    }
    /^voluntary_ctxt_switches/ { print id, kind, user, kernel, $2 }'
}

start_nodes -Dparley.db.sync=$safe
write_scripts
! $safe || ask_for_majority
for name in n1 n2; do
  # A JVM's first recording discards compiled code, so it begins before the warming.
  record $name warming
  manage $name '/statistics=jdbc:write-attribute(name=statistics-enabled,value=true)' > /dev/null
done
warm "${1:-90}" "$scratch/append.lua" "$append" > /dev/null

columns=()
for connections in 1 64; do
  for name in n1 n2; do
    statements $name > "$scratch/$name.statements"
    record $name measured
  done
  # Threads that end take their counts with them, so let the pools shrink or grow first.
  measure $connections 12 "$scratch/append.lua" "$append" > /dev/null
  all=$(taken "$scratch/out" | cut -d' ' -f1)
  for name in n1 n2; do threads $name > "$scratch/$name.before"; done
  from=$(date +%s%3N)
  echo "$connections connections: $(measure $connections 20 "$scratch/append.lua" "$append")"
  to=$(date +%s%3N)
  for name in n1 n2; do threads $name > "$scratch/$name.after"; done
  appends=$(taken "$scratch/out" | cut -d' ' -f1)
  for name in n1 n2; do
    file=$recordings/$name-$connections
    jcmd "$(process_of $name)" JFR.stop name=measured filename="$file.jfr" > /dev/null
    awk -v statements=$(($(statements $name) - $(cat "$scratch/$name.statements"))) -v all=$((all + appends)) -v appends="$appends" '
      NR == FNR { user[$1] = $3; kernel[$1] = $4; waits[$1] = $5; next }
      $2 != "recorder" { sum[$2] += $3 - user[$1]; sum["kernel"] += $4 - kernel[$1]; sum["waits"] += $5 - waits[$1] }
      END { for (kind in sum) print kind "=" sum[kind] / appends; print "statements=" statements / all; print "appends=" appends }
    ' "$scratch/$name.before" "$scratch/$name.after" > "$file.properties"
    printf 'from=%s\nto=%s\n' "$from" "$to" >> "$file.properties"
    columns+=("$file")
  done
done
stop_all
printf '%s\n\n' "$machine"
java src/jmh/java/io/parley/bench/Breakdown.java "${columns[@]}"
