#!/usr/bin/env bash
# Default appends of 200 bytes over HTTP to three nodes of this checkout, in turns with three nodes of another commit.
#
#   bash src/jmh/compare.sh COMMIT [seconds of warming for each, 90] [turns, 3]
#
# Each side is built and started by its own run command. Both run all the time, so the one that waits takes a little of the machine; the
# last line says how much. The other side uses the ports 18085 to 18087, 19995 to 19997 and 15706 to 15708, and stays built in
# target/compared.
source "$(dirname "$0")/wrk.sh"
commit=$(git rev-parse --verify --quiet --short "${1:-}^{commit}") || { echo "COMMIT: got \"${1:-}\", want a commit of this repository" >&2; exit 1; }
warming=${2:-90}
turns=${3:-3}
checkout=$PWD/target/compared/$commit
other=http://127.0.0.1:18085/parley

other_goal=exec:java@run-cluster
if [ ! -f "$checkout/built" ]; then
  other_goal=package
  mkdir -p "$checkout"
  git archive "$commit" | tar -x -C "$checkout"
  # Newer JDKs have warnings that the commit did not know.
  git show "$commit:pom.xml" | grep -v '<arg>-Werror</arg>' > "$checkout/pom.xml"
fi
start_cluster "$checkout" $other_goal "$scratch/other" "$scratch/other.log" 5
touch "$checkout/built"
start_nodes -Dparley.run.database=h2
write_append "$scratch/other.lua" "$scratch/other" "$other"
write_scripts

warm "$warming" "$scratch/other.lua" "$other/api/v1/log/entries" > /dev/null
warm "$warming" "$scratch/append.lua" "$append" > /dev/null

echo "$machine"
printf '\n| Connections | This checkout | %s | Ratio |\n| ---: | ---: | ---: | ---: |\n' "$commit"
for c in 1 16 64 256; do
  echo "| $c | $(in_turns "$c" "$turns" "$scratch/append.lua" "$append" "$scratch/other.lua" "$other/api/v1/log/entries") |"
done

ours=$(used)
theirs=$(used "$scratch/other.log")
sleep 5
share() { echo $((($1 - $2) / 50000 / $(nproc))); }
printf '\nWhile it waits, this checkout takes %d %% of the machine, and %s takes %d %%.\n' \
  "$(share "$(used)" "$ours")" "$commit" "$(share "$(used "$scratch/other.log")" "$theirs")"
