#!/usr/bin/env bash
# Appends of usage events over HTTP to one node: to a stream with a view, in turns with a stream without one.
#
#   bash src/jmh/views.sh [seconds of warming, 60] [h2] [postgresql]
# shellcheck source=wrk.sh
source "$(dirname "$0")/wrk.sh"
warming=${1:-60}
databases=("${@:2}")
((${#databases[@]} > 0)) || databases=(h2 postgresql)
api=$node/api/v1

call() { curl -sf -m 60 -o /dev/null -H "Authorization: $authorization" "$@"; }

# Each event has one of 500 keys, one of 5 models and its own id.
write_events() {
  cat "$scratch/append.lua" - > "$scratch/events.lua" << 'END'
local run = os.time()
local i = 0
wrk.headers["Content-Type"] = "application/json"
math.randomseed(run)
request = function()
  i = i + 1
  wrk.headers["Parley-Key"] = "customer-" .. math.random(500)
  wrk.headers["Parley-Id"] = run .. "-" .. i
  return wrk.format(nil, nil, nil,
    string.format('{"time":%d,"data":{"model":"m%d","tokens":%d}}', os.time(), math.random(5), math.random(4000)))
end
END
}

# Prints how many milliseconds the view needs to reach the end of the log.
catch_up() {
  local began tries
  began=$(date +%s%3N)
  for ((tries = 0; tries < 60; tries++)); do
    if call "$api/views/usage/entries?limit=1"; then
      echo $(($(date +%s%3N) - began))
      return
    fi
  done
  echo "The view does not reach the end of the log" >&2
  return 1
}

column() { awk "{ print $1 }" "$scratch/turns" | middle; }

echo "$machine"
printf '\n| Database | Connections | With a view | Without | Ratio | Lag at the end |\n| --- | ---: | ---: | ---: | ---: | ---: |\n'
for database in "${databases[@]}"; do
  start_nodes -Dparley.run.nodes=1 -Dparley.run.database="$database"
  write_scripts
  write_events
  call -X PUT -H 'Content-Type: application/json' "$api/views/usage" -d '{"streams":["usage"],"time":"/time",
    "fields":{"model":"/data/model"},"values":{"calls":{"count":true},"tokens":{"sum":"/data/tokens"}}}'
  warm "$warming" "$scratch/events.lua" "$api/streams/usage/entries" > /dev/null
  catch_up > /dev/null
  for connections in 1 64; do
    for ((turn = 0; turn < 3; turn++)); do
      without=$(measure "$connections" 5 "$scratch/events.lua" "$api/streams/other/entries")
      with=$(measure "$connections" 5 "$scratch/events.lua" "$api/streams/usage/entries")
      lag=$(catch_up)
      echo "${with%%/*} ${without%%/*} $lag"
    done > "$scratch/turns"
    # shellcheck disable=SC2016 # The expressions are awk's.
    printf '| %s | %d | %.0f/s | %.0f/s | %.2f | %.0f ms |\n' "$database" "$connections" \
      "$(column '$1')" "$(column '$2')" "$(column '$1 / $2')" "$(column '$3')"
  done
  stop_all
  rm -rf "$cluster"
done
