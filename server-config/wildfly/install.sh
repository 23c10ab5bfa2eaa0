#!/bin/sh
# Makes a node on WildFly ready to start, as root and while it is stopped:
#
#   install.sh SETTINGS [BASE [USER]]                       with the WildFly and the WAR of this distribution
#   install.sh HOME WAR LIBRARIES SETTINGS [BASE [USER]]
#
#   HOME       the unpacked WildFly, for example /opt/wildfly-39.0.1.Final; only root may write there
#   WAR        parley.war
#   LIBRARIES  the distribution's lib, or a build's target/server; newer libraries and PostgreSQL's driver are taken from there
#   SETTINGS   a copy of ../parley.env, readable by root and the node's group alone
#   BASE       the node's own folder, default /var/lib/parley: server (rebuilt; root's, the node only reads it), data and log (kept)
#   USER       who the node runs as, default parley; useradd --system --home-dir BASE --shell /usr/sbin/nologin parley
#
# Run it again for a new WAR, a new WildFly, new scripts or other addresses: it never touches the database. When it fails,
# the existing installation is unchanged.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
server=wildfly
. "$here/../install-common.sh"
distribution=${here%/*/*}
if [ $# -le 3 ] && [ -f "$distribution/lib/parley.war" ]; then
    [ -f "${1:-}" ] || fail "SETTINGS: got ${1:-nothing}, want a copy of parley.env; usage: install.sh SETTINGS [BASE [USER]]"
    set -- "$distribution/wildfly" "$distribution/lib/parley.war" "$distribution/lib" "$@"
fi
common "$@"

[ -f "$home/jboss-modules.jar" ] || fail "HOME: got $home, want an unpacked WildFly: there is no jboss-modules.jar"
new=$base/server.new

# Root owns the server's folder, so an attacker who takes over the node cannot change its code or configuration.
as_owner() {
    (cd / && env "HOME=$work" "JAVA_HOME=$java_home" "$@")
}

# The server's own configuration, without what was made in its home folder: the path of a log, and users, if it was ever started there.
! grep -q parley "$home/standalone/configuration/standalone.xml" ||
    fail "HOME: standalone.xml of $home is for Parley already, want it as it was unpacked"
copy "$home/standalone/configuration" "$new/configuration"
as_owner sed -i 's/^\(handler\.FILE\.fileName=\).*/\1${org.jboss.boot.log.file:server.log}/' "$new/configuration/logging.properties"
as_owner sh -c 'sed -i "/^[^#]/d" "$1"/*-users.properties "$1"/*-groups.properties' users "$new/configuration"
as_owner rm -rf "$new/configuration/standalone_xml_history"

# For the server's start script; systemd's unit names it.
sed "s|@HEAP@|$heap|g; s|@IPV4_ONLY@|$ipv4_only|; s|@LOG@|$base/log|g; s|@DATA@|$base/data|g" "$here/standalone.conf" | put "$new/configuration/standalone.conf"

key_store_password=$(random_password)
[ -z "$https_port" ] || key_store "$new/configuration/https.p12" "$key_store_password"

# A password is in it.
install -m 600 /dev/null "$work/all.cli"
{
    echo 'embed-server --server-config=standalone.xml --std-out=echo'
    cat "$here"/needed/*.cli "$here"/dedicated/*.cli
    if [ $database = postgresql ]; then
        cat "$here"/postgresql/*.cli
    fi
    [ -z "$(setting DWH_URL)" ] || cat "$here"/sinks/*.cli
    echo "/interface=public:write-attribute(name=inet-address, value=\"$http_address\")"
    echo "/interface=management:write-attribute(name=inet-address, value=127.0.0.1)"
    echo "/socket-binding-group=standard-sockets/socket-binding=http:write-attribute(name=port, value=$http_port)"
    echo "/socket-binding-group=standard-sockets/socket-binding=management-http:write-attribute(name=port, value=$admin_port)"
    if [ -n "$https_port" ]; then
        # Not by an argument of sed, which every user of the machine can read.
        sed "s/@PORT@/$https_port/" "$here/https.template" | while IFS= read -r line; do
            case $line in
                *@PASSWORD@*) line=${line%%@PASSWORD@*}$key_store_password${line#*@PASSWORD@} ;;
            esac
            printf '%s\n' "$line"
        done
    fi
    # Not by the scanner of a folder, which writes beside what it deploys.
    echo '/deployment=parley.war:add(runtime-name=parley.war, enabled=true, content=[{path=parley.war, relative-to=jboss.server.base.dir, archive=true}])'
    # There is no user, so nobody comes in by the port. jboss-cli.sh proves by a file that it is run by the node's user.
    echo '/core-service=management/management-interface=http-interface:write-attribute(name=console-enabled, value=false)'
    echo 'stop-embedded-server'
} > "$work/all.cli"

if needs_postgresql_driver; then
    module=$home/modules/io/parley/postgresql/main
    driver=$(sed -n 's/.*path="\(.*\.jar\)".*/\1/p' "$here/postgresql/module.xml")
    [ -f "$libraries/postgresql-lib/$driver" ] || fail "LIBRARIES: no postgresql-lib/$driver in $libraries"
    root_alone "$module"
    install -d "$module"
    install -m 644 "$here/postgresql/module.xml" "$libraries/postgresql-lib/$driver" "$module"
fi

# Newer libraries override the server's vulnerable ones, see src/docs/guides/security.md. Modules directly in the modules folder take precedence.
[ -d "$libraries/wildfly-lib" ] || fail "LIBRARIES: no wildfly-lib in $libraries"
override_modules "$libraries/wildfly-lib" "$home/modules"

put "$new/parley.war" < "$war"
as_owner env "JBOSS_HOME=$home" \
    "JAVA_OPTS=-Djboss.server.base.dir=$new -Djboss.server.log.dir=$new/log -Dlogging.configuration=file:$home/bin/jboss-cli-logging.properties" \
    "$home/bin/jboss-cli.sh" "--file=$work/all.cli" > "$work/output" 2>&1 || {
    tail -n 30 "$work/output" >&2
    fail 'WildFly refused the configuration, see above; the node keeps its configuration'
}
rm -rf "$new/configuration/standalone_xml_history" "$new/tmp" "$new/data" "$new/log"
chown -R "root:$group" "$new"
chmod -R u=rwX,g=rX,o= "$new"
keep_password "$base/server/data/parley-admin-password" "$base/data/server/parley-admin-password"
replace
[ -z "$https_port" ] || echo "HTTPS at https://$http_address:$https_port/parley/api/v1"
echo "Installed in $base with $database; API at http://$http_address:$http_port/parley/api/v1, health at http://127.0.0.1:$admin_port/health"
