#!/usr/bin/env bash
# How long a write takes from one node to another in the seconds after the third one was killed.
#
#   bash src/jmh/kill.sh [wildfly|payara]
source "$(dirname "$0")/nodes.sh"
server=${1:-wildfly}

start_nodes -Dparley.run.server="$server"
printf '%s; %s\n\n' "$server" "$machine"
java src/jmh/java/io/parley/bench/AfterKill.java http://127.0.0.1:18080 http://127.0.0.1:18081 "$(process_of n3)" < "$cluster/admin-password"
