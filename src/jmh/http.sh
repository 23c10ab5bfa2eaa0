#!/usr/bin/env bash
# Appends of 200 bytes over HTTP to one of three nodes, beside puts of 200 bytes to one of three members of etcd.
#
#   bash src/jmh/http.sh [seconds of warming, 60] [h2-safe] [h2-default] [postgresql-safe] [postgresql-default]
#
# "safe" is etcd's guarantee: Parley-Nodes: majority with parley.db.sync=true. Without a choice, all four are measured.
# Needs wrk, and etcd to compare with (Debian: wrk, etcd-server). etcd uses the ports 23791 to 23796.
source "$(dirname "$0")/wrk.sh"
warming=${1:-60}
modes=("${@:2}")
((${#modes[@]} > 0)) || modes=(h2-safe h2-default postgresql-safe postgresql-default)
for mode in "${modes[@]}"; do
  [[ $mode =~ ^(h2|postgresql)-(safe|default)$ ]] || { echo "mode: got $mode, want h2 or postgresql, with -safe or -default" >&2; exit 1; }
done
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

declare -A ours
notes=()

measure_lines() {
  cat "$scratch/append.lua" - > "$scratch/lines.lua" << 'END'
wrk.body = string.rep('"' .. string.rep("x", 198) .. '"\n', 100)
wrk.headers["Content-Type"] = "application/x-ndjson"
END
  measure 8 $((2 * seconds)) "$scratch/lines.lua" "$append" > /dev/null
  before=$(used)
  lines=$(measure 8 "$seconds" "$scratch/lines.lua" "$append")
  each=$((($(used) - before) / seconds / ${lines%%/*} / 100))
  notes+=("$mode, requests of 100 lines, 8 connections: $lines; $each µs of the nodes' processor time for each line")
}

# Appends with a stream, one of 10,000 keys and a unique id, between two runs of plain ones.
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
  local stream=$node/api/v1/streams/orders.berlin/entries c first rate second ratio
  measure 64 $((3 * seconds)) "$scratch/identities.lua" "$stream" > /dev/null
  for c in 1 64; do
    first=$(measure "$c" "$seconds" "$scratch/append.lua" "$append")
    rate=$(measure "$c" "$seconds" "$scratch/identities.lua" "$stream")
    second=$(measure "$c" "$seconds" "$scratch/append.lua" "$append")
    ratio=$(awk "BEGIN { printf \"%.2f\", 2 * ${rate%%/*} / (${first%%/*} + ${second%%/*}) }")
    notes+=("$mode, with stream, key and id, $c connections: $rate; $ratio of plain appends (${first%%;*} before, ${second%%;*} after)")
  done
}

for mode in "${modes[@]}"; do
  echo "Starting three nodes: $mode" >&2
  safe=false
  [[ $mode == *-default ]] || safe=true
  start_nodes -Dparley.run.database="${mode%-*}" -Dparley.db.sync=$safe
  write_scripts
  # A level that is not reached gives 202, which wrk counts as a success, but only after a measurement has ended.
  ! $safe || echo 'wrk.headers["Parley-Nodes"] = "majority"; wrk.headers["Prefer"] = "wait=25"' >> "$scratch/append.lua"
  rates=()
  compiling=()
  before=$(compiled)
  for ((i = 0; i < warming; i += seconds)); do
    # Few connections make many small commits, so they warm other code than many do.
    rates+=("$(measure "${connections[i / seconds % 3]}" "$seconds" "$scratch/append.lua" "$append")")
    compiling+=($(($(compiled) - before)))
  done
  for c in "${connections[@]}"; do ours[$mode $c]=$(measure "$c" "$seconds" "$scratch/append.lua" "$append"); done
  notes+=("$mode, appends a second while warming, for each $seconds s: ${rates[*]%%/*}")
  notes+=("$mode, seconds that the compilers had used by then: ${compiling[*]}")
  measure_identities
  [[ $mode != h2-default ]] || measure_lines
  stop_all
  rm -rf "$cluster"
done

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

echo "After $warming s of warming with 1, 16 and 64 connections in turn; $machine"
echo
echo "| Mode | Connections | Parley | etcd | Ratio |"
echo "| --- | ---: | ---: | ---: | ---: |"
for mode in "${modes[@]}"; do
  for i in "${!connections[@]}"; do
    echo "$mode|${connections[i]}|${ours[$mode ${connections[i]}]}|${theirs[i]:-}" |
      awk -F'|' '{ ratio = $4 == "" ? "" : sprintf("%.2f", $3 / $4); printf "| %s | %s | %s | %s | %s |\n", $1, $2, $3, $4, ratio }'
  done
done
echo
printf '%s\n' "${notes[@]}"
