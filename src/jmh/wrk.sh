# Sourced by the scripts that put load on nodes with wrk (Debian: wrk).
source "$(dirname "${BASH_SOURCE[0]}")/nodes.sh"

seconds=10
node=http://127.0.0.1:18080/parley
append=$node/api/v1/log/entries

for program in wrk curl mvn; do
  command -v "$program" > /dev/null || { echo "$program: not found, want it to be installed" >&2; exit 1; }
done

# Prints the rate and the median time of an answer; fails when one was an error.
measure() { # connections seconds script url
  wrk --timeout 30 --latency -t1 -c"$1" -d"$2" -s "$3" "$4" > "$scratch/out"
  if grep -q -e 'Non-2xx' -e 'Socket errors' "$scratch/out"; then
    cat "$scratch/out" >&2
    return 1
  fi
  awk '/^ *50%/ { median = $2 } /Requests\/sec/ { rate = $2 } END { printf "%.0f/s; %s\n", rate, median }' "$scratch/out"
}

# How many calls in a report of wrk succeeded.
taken() { awk '/requests in/ { all = $1 } /Non-2xx/ { refused = $NF } END { print all - refused " of " all }' "$1"; }

# Sets "authorization", writes read.lua and append.lua for the running nodes, and lets them check the password once.
write_scripts() {
  authorization="Basic $(printf 'admin:%s' "$(cat "$cluster/admin-password")" | base64 -w0)"
  echo "wrk.headers['Authorization'] = '$authorization'" > "$scratch/read.lua"
  cat "$scratch/read.lua" - > "$scratch/append.lua" << 'END'
wrk.method = "POST"
wrk.body = string.rep("x", 200)
wrk.headers["Content-Type"] = "text/plain"
END
  curl -sf -m 60 -o /dev/null "$node/api/v1/replica"
}
