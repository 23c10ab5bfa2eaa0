#!/usr/bin/env bash
# Processors on three nodes: the rate beside paging the feed, the entries that each of four members downloads, and the pause of a hand-over.
#
#   bash src/jmh/processors.sh [entries of 200 bytes, 100000] [rounds of each measurement, 5]
#
# Clients and servers share the machine.
# shellcheck source=src/jmh/nodes.sh
source "$(dirname "$0")/nodes.sh"

# shellcheck disable=SC2119 # The nodes need no options.
start_nodes
javac -cp target/parley-client.jar -d "$scratch/classes" src/jmh/java/io/parley/bench/{ProcessorRates,HandOver}.java \
  src/test/java/io/parley/it/support/PollRecorder.java
printf '%s\n\n' "$machine"
java -XX:+UseSerialGC -cp "target/parley-client.jar:$scratch/classes" io.parley.bench.ProcessorRates "${1:-100000}" "${2:-5}" \
  http://127.0.0.1:18080 http://127.0.0.1:18081 http://127.0.0.1:18082 < "$cluster/admin-password"
