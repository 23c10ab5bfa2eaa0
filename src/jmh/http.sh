#!/usr/bin/env bash
# Appends of 200 bytes over HTTP to one of three nodes, in turns with puts of 200 bytes to one of three members of etcd.
#
#   bash src/jmh/http.sh [seconds of warming, 60] [h2-safe] [h2-default] [postgresql-safe] [postgresql-default]
#
# "safe" is etcd's guarantee: Parley-Nodes: majority with parley.db.sync=true. Without a choice, all four are measured.
# Needs wrk and etcd (Debian: wrk, etcd-server). etcd uses the ports 23791 to 23796.
source "$(dirname "$0")/wrk.sh"
command -v etcd > /dev/null || { echo "etcd: not found, want it to be installed" >&2; exit 1; }
warming=${1:-60}
modes=("${@:2}")
((${#modes[@]} > 0)) || modes=(h2-safe h2-default postgresql-safe postgresql-default)
for mode in "${modes[@]}"; do
  [[ $mode =~ ^(h2|postgresql)-(safe|default)$ ]] || { echo "mode: got $mode, want h2 or postgresql, with -safe or -default" >&2; exit 1; }
done
turns=3
put=http://127.0.0.1:23791/v3/kv/put

start_etcd() {
  local members=a=http://127.0.0.1:23794,b=http://127.0.0.1:23795,c=http://127.0.0.1:23796 port=23791 name i
  for name in a b c; do
    etcd --name "$name" --data-dir "$cluster/etcd-$name" --initial-cluster "$members" \
      --listen-client-urls "http://127.0.0.1:$port" --advertise-client-urls "http://127.0.0.1:$port" \
      --listen-peer-urls "http://127.0.0.1:$((port + 3))" --initial-advertise-peer-urls "http://127.0.0.1:$((port + 3))" \
      > "$scratch/$name.log" 2>&1 &
    started+=($!)
    port=$((port + 1))
  done
  cat > "$scratch/put.lua" << 'END'
local value = "eHh4" .. string.rep("eHh4", 65) .. "eHg="
local i = 0
wrk.headers["Content-Type"] = "application/json"
request = function()
  i = i + 1
  return wrk.format("POST", nil, nil, '{"key":"a2V5' .. (1000 + i % 9000) .. '","value":"' .. value .. '"}')
end
END
  for ((i = 0; i < 60; i++)); do
    if curl -sf -o /dev/null -d '{"key":"YQ==","value":"YQ=="}' "$put"; then break; fi
    sleep 1
  done
  measure 64 5 "$scratch/put.lua" "$put" > /dev/null
}

measure_lines() {
  local before lines
  cat "$scratch/append.lua" - > "$scratch/lines.lua" << 'END'
wrk.body = string.rep('"' .. string.rep("x", 198) .. '"\n', 100)
wrk.headers["Content-Type"] = "application/x-ndjson"
END
  measure 8 "$seconds" "$scratch/lines.lua" "$append" > /dev/null
  before=$(used)
  lines=$(measure 8 "$seconds" "$scratch/lines.lua" "$append")
  echo "Requests of 100 lines, 8 connections: $lines; $((($(used) - before) / seconds / ${lines%%/*} / 100)) µs of the nodes' processor time for each line"
}

# Appends with a stream, one of 10,000 keys and a unique id, in turns with plain ones.
measure_identities() {
  cat "$scratch/append.lua" - > "$scratch/identities.lua" << 'END'
local run = os.time()
local i = 0
local template
request = function()
  if i == 0 then
    math.randomseed(run)
    wrk.headers["Parley-Key"] = "customer-@KEY"
    wrk.headers["Parley-Id"] = "@ID"
    template = wrk.format()
  end
  i = i + 1
  return (template:gsub("@(%u+)", { KEY = math.random(10000), ID = run .. "-" .. i }))
end
END
  local stream=$node/api/v1/streams/orders.berlin/entries c
  warm $((3 * seconds)) "$scratch/identities.lua" "$stream" > /dev/null
  printf '\n| Connections | With stream, key and id | Plain | Ratio |\n| ---: | ---: | ---: | ---: |\n'
  for c in 1 64; do echo "| $c | $(in_turns "$c" $turns "$scratch/identities.lua" "$stream" "$scratch/append.lua" "$append") |"; done
}

echo "$machine"
for mode in "${modes[@]}"; do
  safe=false
  [[ $mode == *-default ]] || safe=true
  start_nodes -Dparley.run.database="${mode%-*}" -Dparley.db.sync=$safe
  write_scripts
  ! $safe || ask_for_majority
  printf '\n## %s\n\n' "$mode"
  echo "Appends a second while warming with 1, 16 and 64 connections, for each $seconds s: $(warm "$warming" "$scratch/append.lua" "$append" | cut -d/ -f1 | xargs)"
  start_etcd
  printf '\n| Connections | Parley | etcd | Ratio |\n| ---: | ---: | ---: | ---: |\n'
  for c in 1 16 64 256; do echo "| $c | $(in_turns "$c" $turns "$scratch/append.lua" "$append" "$scratch/put.lua" "$put") |"; done
  measure_identities
  [[ $mode != h2-default ]] || measure_lines
  stop_all
  rm -rf "$cluster"
done
