#!/usr/bin/env bash
# How long one caller's appends take, alone and while others send 1,000 wrong passwords a second. All come from one address. Needs wrk.
#
#   bash src/jmh/guessing.sh [wildfly|payara] [seconds of warming, 60]
source "$(dirname "$0")/wrk.sh"
server=${1:-wildfly}
warming=${2:-60}

start_nodes -Dparley.run.server="$server" -Dparley.run.nodes=1
write_scripts
# Each guess differs, so no cache answers it. The credentials are "guess:" and 45 letters, some of them random, in base64.
cat > "$scratch/guess.lua" << 'END'
request = function()
  local credentials = "Z3Vlc3M6"
  for i = 1, 15 do credentials = credentials .. "YWF" .. string.char(math.random(104, 111)) end
  return wrk.format("GET", nil, { Authorization = "Basic " .. credentials })
end
delay = function() return 90 end

-- A guess gets 401 or 429, or 503 while too many wait for a hash.
response = function(status)
  if status ~= 401 and status ~= 429 and status ~= 503 then
    io.stderr:write("a guess: got " .. status .. ", want 401, 429 or 503\n")
    os.exit(1)
  end
end
END

guess() { # seconds
  wrk --timeout 30 -t1 -c100 -d"$1" -s "$scratch/guess.lua" "$node/api/v1/replica" | awk '/Requests\/sec/ { printf "%.0f", $2 }' > "$scratch/guesses"
}

echo "$server; $machine"
guess "$warming" &
measure 1 "$warming" "$scratch/append.lua" "$append" > /dev/null
wait $!
for turn in 1 2 3; do
  alone=$(measure 1 "$seconds" "$scratch/append.lua" "$append")
  guess "$seconds" &
  beside=$(measure 1 "$seconds" "$scratch/append.lua" "$append")
  wait $!
  echo "Alone: $alone. Beside $(cat "$scratch/guesses") wrong passwords a second: $beside"
done
