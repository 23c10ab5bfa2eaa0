#!/usr/bin/env bash
# Appends of 200 bytes by the callers of one client to three nodes, beside plain HTTP and a stream of NATS JetStream with three replicas
# and ids.
#
#   bash src/jmh/client.sh [seconds of warming, 90] [seconds of each measurement, 6]
#
# Clients and servers share the processors. The comparison needs nats-server (in Debian under that name), and the ports 24221 to 24226.
source "$(dirname "$0")/nodes.sh"
seconds=${2:-6}

start_nodes
printf '%s\n\n' "$machine"
java -XX:+UseSerialGC -cp target/parley-client.jar src/jmh/java/io/parley/bench/ClientAppends.java "${1:-90}" "$seconds" \
  http://127.0.0.1:18080 http://127.0.0.1:18081 http://127.0.0.1:18082 < "$cluster/admin-password"
stop_all

if command -v nats-server > /dev/null; then
  for i in 1 2 3; do
    nats-server --jetstream --store_dir "$scratch/nats$i" --name "s$i" --addr 127.0.0.1 --port "2422$i" --cluster_name bench \
      --cluster "nats://127.0.0.1:2422$((i + 3))" --routes nats://127.0.0.1:24224,nats://127.0.0.1:24225 > "$scratch/nats$i.log" 2>&1 &
    started+=($!)
  done
  java -XX:+UseSerialGC src/jmh/java/io/parley/bench/NatsPublishes.java 24221 "$seconds"
fi
