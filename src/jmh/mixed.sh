#!/usr/bin/env bash
# How long the small writes of 450 clients take, alone and while 50 others send bodies of 1.8 MB. Needs wrk.
#
#   bash src/jmh/mixed.sh [wildfly|payara] [seconds of each measurement, 20]
#
# Clients in Java measure all twice: the first time warms the node up. They take up to half of two processors, so wrk then sends the same.
source "$(dirname "$0")/wrk.sh"
server=${1:-wildfly}
seconds=${2:-20}

start_nodes -Dparley.run.server="$server" -Dparley.run.nodes=1
printf '%s; %s\n\n' "$server" "$machine"
# Compiled quickly, not well: on a small machine the clients take from the node what they use.
java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 src/jmh/java/io/parley/bench/MixedWrites.java \
  http://127.0.0.1:18080 "$(process_of n1)" "$seconds" < "$cluster/admin-password"

write_scripts
printf '\nWith wrk, 450 clients alone: %s\n' "$(measure 450 "$seconds" "$scratch/append.lua" "$append")"
for body in '10000 180' '9 200000'; do
  read -r lines bytes <<< "$body"
  cat "$scratch/append.lua" - > "$scratch/large.lua" << END
wrk.headers["Content-Type"] = "application/x-ndjson"
wrk.body = string.rep('"' .. string.rep("x", $bytes - 3) .. '"\\n', $lines)
delay = function() return 1000 end
END
  sleep 25 # the large bodies of the last measurement may wait for 20 s
  wrk --timeout 120 -t1 -c50 -d$((seconds + 5)) -s "$scratch/large.lua" "$append" > "$scratch/large" &
  sleep 3 # until the large bodies arrive
  wrk --timeout 120 --latency -t1 -c450 -d"$seconds" -s "$scratch/append.lua" "$append" > "$scratch/small"
  wait $!
  echo "Beside 50 with $lines lines of $bytes B: $(awk '/^ *50%/ { print $2 }' "$scratch/small");" \
    "taken: $(taken "$scratch/small") small, $(taken "$scratch/large") large"
done
