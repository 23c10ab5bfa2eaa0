#!/usr/bin/env bash
# Appends of 200 bytes over HTTP to one of three nodes, beside puts of 200 bytes to one of three members of etcd.
#
#   bash src/jmh/http.sh [seconds of warming, 60]
#
# Needs wrk, and etcd to compare with (Debian: wrk, etcd-server). etcd uses the ports 23791 to 23796.
source "$(dirname "$0")/wrk.sh"
warming=${1:-60}
connections=(1 16 64 256)

# Seconds of processor time that the JIT compilers of the three nodes have used. Needs Linux.
compiled() {
  for name in n1 n2 n3; do grep -hs CompilerThre "/proc/$(process_of $name)"/task/*/stat || true; done |
    sed 's/.*) //' | awk -v ticks="$(getconf CLK_TCK)" '{ sum += $12 + $13 } END { printf "%d", sum / ticks }'
}

# Microseconds of processor time that the three nodes have used.
used() {
  for name in n1 n2 n3; do cat "/proc/$(process_of $name)/stat"; done |
    sed 's/.*) //' | awk -v ticks="$(getconf CLK_TCK)" '{ sum += $12 + $13 } END { printf "%.0f", sum * 1e6 / ticks }'
}

echo "Starting three nodes" >&2
start_nodes
write_scripts
rates=()
compiling=()
before=$(compiled)
for ((i = 0; i < warming; i += seconds)); do
  rates+=("$(measure 64 "$seconds" "$scratch/append.lua" "$append")")
  compiling+=($(($(compiled) - before)))
done
ours=()
for c in "${connections[@]}"; do ours+=("$(measure "$c" "$seconds" "$scratch/append.lua" "$append")"); done
cat "$scratch/append.lua" - > "$scratch/lines.lua" << 'END'
wrk.body = string.rep('"' .. string.rep("x", 198) .. '"\n', 100)
wrk.headers["Content-Type"] = "application/x-ndjson"
END
measure 8 $((5 * seconds)) "$scratch/lines.lua" "$append" > /dev/null
before=$(used)
lines=$(measure 8 "$seconds" "$scratch/lines.lua" "$append")
each=$((($(used) - before) / seconds / ${lines%%/*} / 100))
stop_all

theirs=()
if command -v etcd > /dev/null; then
  echo "Starting three members of etcd" >&2
  members=a=http://127.0.0.1:23794,b=http://127.0.0.1:23795,c=http://127.0.0.1:23796
  port=23791
  for name in a b c; do
    etcd --name "$name" --data-dir "$scratch/$name" --initial-cluster "$members" \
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
  put=http://127.0.0.1:23791/v3/kv/put
  for ((i = 0; i < 60; i++)); do
    if curl -sf -o /dev/null -d '{"key":"YQ==","value":"YQ=="}' "$put"; then break; fi
    sleep 1
  done
  measure 64 5 "$scratch/put.lua" "$put" > /dev/null
  for c in "${connections[@]}"; do theirs+=("$(measure "$c" "$seconds" "$scratch/put.lua" "$put")"); done
fi

echo "After $warming s of warming with 64 connections; $machine"
echo
echo "| Connections | Parley | etcd | Ratio |"
echo "| ---: | ---: | ---: | ---: |"
for i in "${!connections[@]}"; do
  echo "${connections[i]}|${ours[i]}|${theirs[i]:-}" |
    awk -F'|' '{ ratio = $3 == "" ? "" : sprintf("%.2f", $2 / $3); printf "| %s | %s | %s | %s |\n", $1, $2, $3, ratio }'
done
echo
echo "Requests of 100 lines, 8 connections: $lines; $each µs of the nodes' processor time for each line"
echo "Appends a second while warming, for each $seconds s: ${rates[*]%%/*}"
echo "Seconds that the compilers had used by then: ${compiling[*]}"
