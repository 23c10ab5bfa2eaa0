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

# Writes a script that appends 200 bytes as the administrator of a cluster, and lets its first node check the password once.
write_append() { # script folder node
  authorization="Basic $(printf 'admin:%s' "$(cat "$2/admin-password")" | base64 -w0)"
  cat > "$1" << END
wrk.headers['Authorization'] = '$authorization'
wrk.method = "POST"
wrk.body = string.rep("x", 200)
wrk.headers["Content-Type"] = "text/plain"
END
  curl -sf -m 60 -o /dev/null -H "Authorization: $authorization" "$3/api/v1/replica"
}

# Sets "authorization", and writes append.lua for the running nodes.
write_scripts() {
  write_append "$scratch/append.lua" "$cluster" "$node"
}

# Makes the appends of append.lua wait for a majority.
ask_for_majority() {
  # A level that is not reached gives 202, which wrk counts as a success, but only after a measurement has ended.
  echo 'wrk.headers["Parley-Nodes"] = "majority"; wrk.headers["Prefer"] = "wait=25"' >> "$scratch/append.lua"
}

# Lets the JIT compilers work. Few connections make many small commits, so they warm other code than many do.
warm() { # seconds script url
  local i mix=(1 16 64)
  for ((i = 0; i < $1; i += seconds)); do measure "${mix[i / seconds % 3]}" "$seconds" "$2" "$3"; done
}

# Prints the median of the numbers on its input.
middle() { sort -g | awk '{ all[NR] = $1 } END { print (all[int((NR + 1) / 2)] + all[int(NR / 2) + 1]) / 2 }'; }

# Measures two sides in short turns, because the machine's speed drifts. Prints the cells of a table: each side's median rate and
# latency, and the median of the turns' ratios with their range.
in_turns() { # connections turns script url other-script other-url
  local turn ours theirs column
  for ((turn = 0; turn < $2; turn++)); do
    if ((turn % 2)); then theirs=$(measure "$1" 4 "$5" "$6"); fi
    ours=$(measure "$1" 4 "$3" "$4")
    if ! ((turn % 2)); then theirs=$(measure "$1" 4 "$5" "$6"); fi
    echo "$ours $theirs"
  done | awk 'function ms(t) { return t ~ /us$/ ? t / 1000 : t ~ /ms$/ ? t + 0 : t * 1000 } { print $1 + 0, ms($2), $3 + 0, ms($4), $1 / $3 }' \
    > "$scratch/turns"
  for column in 1 2 3 4 5; do cut -d' ' -f$column "$scratch/turns" | middle; done | xargs printf '%.0f/s; %.1f ms | %.0f/s; %.1f ms | %.2f'
  cut -d' ' -f5 "$scratch/turns" | sort -g | awk 'NR == 1 { low = $1 } END { printf " (%.2f to %.2f)\n", low, $1 }'
}
