#!/usr/bin/env bash
# How long the small writes of 450 clients take, alone and while 50 others send bodies of 1.8 MB.
#
#   bash src/jmh/mixed.sh [wildfly|payara] [seconds of each measurement, 20]
#
# All is measured twice: the first time warms the node up.
source "$(dirname "$0")/nodes.sh"
server=${1:-wildfly}

start_nodes -Dparley.run.server="$server" -Dparley.run.nodes=1
printf '%s; %s\n\n' "$server" "$machine"
# Compiled quickly, not well: on a small machine the clients take from the node what they use.
java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 src/jmh/java/io/parley/bench/MixedWrites.java \
  http://127.0.0.1:18080 "$(process_of n1)" "${2:-20}" < "$cluster/admin-password"
