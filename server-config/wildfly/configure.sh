#!/bin/sh
# Applies the scripts in needed/ to a stopped WildFly. Run it as the server's user:
#
#   configure.sh HOME [CONFIGURATION]
#
#   HOME           the unpacked WildFly; JBOSS_BASE_DIR names a folder other than its standalone
#   CONFIGURATION  default standalone.xml
#
# It keeps what is already there, such as your own jdbc/parley. If it fails, the configuration is unchanged.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
fail() {
    echo "configure.sh: $*" >&2
    exit 1
}

[ $# = 1 ] || [ $# = 2 ] || fail 'usage: configure.sh HOME [CONFIGURATION]'
[ -f "$1/jboss-modules.jar" ] || fail "HOME: got $1, want an unpacked WildFly"
home=$(cd "$1" && pwd)
base=${JBOSS_BASE_DIR:-$home/standalone}
name=${2:-standalone.xml}
file=$base/configuration/$name
[ -w "$file" ] || fail "CONFIGURATION: got $file, want a file that you may write"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

# A running server would overwrite the file.
ps -A -ww -o args= | sed 's/$/ /' > "$work/processes"
if grep -qF -e "-Djboss.server.base.dir=$base " -e "-Djboss.server.base.dir=$(cd "$base" && pwd -P) " "$work/processes"; then
    fail "the server in $base is running: stop it first"
fi

{
    echo "embed-server --server-config=$name"
    for script in "$here"/needed/*.cli; do
        case $script in
            *-datasource.cli) grep -q 'jndi-name="java:/jdbc/parley"' "$file" && continue ;;
            *-bodies.cli) grep -q parley-no-body "$file" && continue ;;
            *-cookies.cli) grep -q parley-no-cookies "$file" && continue ;;
        esac
        cat "$script"
    done
    echo stop-embedded-server
} > "$work/all.cli"

cp "$file" "$work/before"
JBOSS_HOME=$home JAVA_OPTS="${JAVA_OPTS:-} ${JBOSS_BASE_DIR:+-Djboss.server.base.dir=$base}" \
    "$home/bin/jboss-cli.sh" --file="$work/all.cli" > "$work/output" 2>&1 || {
    cat "$work/before" > "$file"
    tail -n 30 "$work/output" >&2
    fail 'WildFly refused a command, see above; the configuration is unchanged'
}
# WildFly does not retry a deployment that has this marker.
rm -f "$base/deployments/parley.war.failed"
echo "Configured $file. Start the server."
