#!/bin/sh
# Deploys Parley on a running Payara, and first adds what it lacks: Hibernate, for Parley alone, and the settings of needed/.
#
#   deploy.sh HOME [WAR [LIBRARIES]]
#
#   HOME       the unpacked Payara Server
#   WAR        default: the distribution's lib/parley.war, or target/parley.war
#   LIBRARIES  default: the distribution's lib, or target/server; Hibernate is taken from there
#
# asadmin reads AS_ADMIN_PORT, AS_ADMIN_USER and AS_ADMIN_PASSWORDFILE from the environment.
# Run it again for a new WAR. It keeps an existing jdbc/parley and the parley.db settings.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
fail() {
    echo "deploy.sh: $*" >&2
    exit 1
}

case $# in
    1 | 2 | 3) ;;
    *) fail 'usage: deploy.sh HOME [WAR [LIBRARIES]]' ;;
esac
home=$1
root=$here/../..
if [ -f "$root/lib/parley.war" ]; then
    war=${2:-$root/lib/parley.war}
    libraries=${3:-$root/lib}/payara-lib
else
    war=${2:-$root/target/parley.war}
    libraries=${3:-$root/target/server}/payara-lib
fi
[ -x "$home/bin/asadmin" ] || fail "HOME: got $home, want an unpacked Payara Server"
[ -f "$war" ] || fail "WAR: there is no $war; mvn package -DskipTests builds it"
[ -f "$libraries/hibernate.jar" ] || fail "LIBRARIES: there is no $libraries/hibernate.jar; mvn package -DskipTests builds it"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

# In multimode, the exit code does not tell of every failure.
asadmin() {
    if ! "$home/bin/asadmin" --interactive=false "$@" > "$work/output" 2>&1 || grep -qE '^Command [^ ]+ failed\.' "$work/output"; then
        tail -n 30 "$work/output" >&2
        fail "asadmin $1 failed, see above"
    fi
}

# Autodeploy cannot give the WAR its Hibernate, and would undeploy Parley when its failed copy is changed or deleted.
asadmin __locations
domain=$(head -n 1 "$work/output")
if [ -f "$domain/autodeploy/parley.war_deployFailed" ]; then
    cp "$war" "$work/parley.war"
    war=$work/parley.war
    rm -f "$domain"/autodeploy/parley.war "$domain"/autodeploy/parley.war_deployFailed "$domain"/autodeploy/.autodeploystatus/parley.war
    echo "Removed the failed parley.war from $domain/autodeploy"
fi

asadmin list-jdbc-resources
if ! grep -qx jdbc/parley "$work/output"; then
    printf '%s\n' list-jvm-options list-system-properties 'list-system-properties server-config' 'list-system-properties domain' > "$work/commands"
    asadmin multimode --file "$work/commands"
    # A default must not replace a setting that names another database.
    sed -n 's/^\(-D\)\{0,1\}\(parley\.db\.[a-z]*=\).*/\2/p' "$work/output" > "$work/set"
    grep -vF -f "$work/set" "$here"/needed/30-datasource.asadmin > "$work/commands"
    asadmin multimode --file "$work/commands"
fi
asadmin multimode --file "$here"/needed/35-paths.asadmin

# This jar lists the others. A running Payara keeps a library that it has loaded, so each list gets a name of its own.
hibernate=hibernate-$(cd "$libraries" && echo ./*.jar | cksum | cut -d ' ' -f 1).jar
cp "$libraries/hibernate.jar" "$work/$hibernate"

asadmin list-libraries --type app
set --
for library in "$libraries"/*.jar "$work/$hibernate"; do
    grep -qxF "${library##*/}" "$work/output" || set -- "$@" "$library"
done
[ $# = 0 ] || asadmin add-library --type app "$@"

asadmin deploy --force=true --name parley --libraries "$hibernate" "$war"
echo "Deployed at /parley. On a new node, the password of admin is in $domain/parley-admin-password"
