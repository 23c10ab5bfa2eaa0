#!/usr/bin/env bash
# The slowest append of one caller while 12 others read large pages and 60 uploads make no progress. Needs wrk.
#
#   bash src/jmh/readers.sh [wildfly|payara]
#
# The node has 512 MiB of heap, and is not warmed.
source "$(dirname "$0")/wrk.sh"
server=${1:-wildfly}

start_nodes -Dparley.run.server="$server" -Dparley.run.nodes=1
write_scripts
echo "$server; $machine"

# The JSON that costs most when it is parsed into objects.
{ printf '['; printf '[],%.0s' $(seq 87000); printf '[]]'; } > "$scratch/nested"
for i in $(seq 40); do
  curl -sf -m 60 -o /dev/null -H 'Content-Type: application/json' --data-binary @"$scratch/nested" "$append"
done

for turn in 1 2 3; do
  uploads=()
  for i in $(seq 60); do
    exec {upload}<> /dev/tcp/127.0.0.1/18080
    printf '%s\r\n' 'POST /parley/api/v1/log/entries HTTP/1.1' 'Host: localhost' "Authorization: $authorization" \
      'Content-Type: text/plain' 'Content-Length: 100000' '' x >&"$upload"
    uploads+=("$upload")
  done
  wrk --timeout 30 -t1 -c12 -d15 -s "$scratch/read.lua" "$append?limit=1000" > "$scratch/pages" &
  appends=$(measure 1 15 "$scratch/append.lua" "$append")
  wait $!
  # An upload that was answered or closed is no load any more.
  waiting=0
  for upload in "${uploads[@]}"; do
    read -r -t 0 -u "$upload" || waiting=$((waiting + 1))
    exec {upload}>&-
  done
  echo "Appends: $appends; the slowest $(awk '$1 == "Latency" { print $4; exit }' "$scratch/out")." \
    "Pages served: $(taken "$scratch/pages"). Uploads still waiting: $waiting of 60"
done
