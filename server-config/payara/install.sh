#!/bin/sh
# Makes a node on Payara Server 7 ready to start, as root and while it is stopped:
#
#   install.sh HOME WAR LIBRARIES SETTINGS [BASE [USER]]
#
#   HOME       the unpacked Payara Server, for example /opt/payara7; only root may write there
#   WAR        parley.war
#   LIBRARIES  the distribution's lib, or a build's target/server; Hibernate and PostgreSQL's driver are taken from there
#   SETTINGS   a copy of ../parley.env, readable by root and the node's group alone
#   BASE       the node's own folder, default /var/lib/parley: server (the domain, rebuilt), data and log (kept)
#   USER       who the node runs as, default parley; useradd --system --home-dir BASE --shell /usr/sbin/nologin parley
#
# The domain is made from the server's own domain1, which must be as it was unpacked. It is started to be configured, with the
# ports that a fresh domain has, all on 127.0.0.1; that takes about a minute. Its administrator is "admin", with a new password
# each time: BASE/server/admin-password is a file for asadmin --passwordfile.
#
# Run it again for a new WAR, a new Payara, new scripts or other addresses: it never touches the database. When it fails,
# the existing installation is unchanged.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
server=payara
. "$here/../install-common.sh"
common "$@"

[ -f "$home/glassfish/modules/glassfish.jar" ] || fail "HOME: got $home, want an unpacked Payara Server: there is no glassfish folder"
[ -d "$libraries/payara-lib" ] || fail "LIBRARIES: no payara-lib in $libraries; mvn package makes it"
if needs_postgresql_driver; then
    [ -d "$libraries/postgresql-lib" ] || fail "LIBRARIES: no postgresql-lib in $libraries; mvn package makes it"
fi
new=$base/server.new
# The server writes into its domain at each start.
hand_over "$new"
asadmin() {
    as_user "$home/bin/asadmin" "$@"
}

# A fresh domain, on this machine's own address alone from its first start on.
copy "$home/glassfish/domains/domain1" "$new"
for library in "$libraries"/payara-lib/*.jar; do
    put "$new/lib/$(basename "$library")" < "$library"
done
if needs_postgresql_driver; then
    for library in "$libraries"/postgresql-lib/*.jar; do
        put "$new/lib/$(basename "$library")" < "$library"
    done
fi
as_user rm -rf "$new/docroot" "$new/osgi-cache" "$new/logs"
as_user mkdir "$new/docroot" "$new/logs"
{
    sed 's|</web-app>||' "$home/glassfish/domains/domain1/config/default-web.xml"
    cat "$here/dedicated/default-web.fragment"
    echo '</web-app>'
} | put "$new/config/default-web.xml"
# Anyone who sends the indicator can administer without a password, and it is the same in all unmodified servers.
# The new one is on no command line, where every user of this machine would see it.
# The server's data grid and its message broker listen everywhere, so they are off before the scripts say so.
quiet='<hazelcast-config-specific-configuration enabled="false"/><jms-service type="DISABLED" default-jms-host="default_JMS_host">'
quiet=$quiet'<jms-host name="default_JMS_host" host="localhost" port="${JMS_PROVIDER_PORT}"/></jms-service>'
as_user sed -i -f - "$new/config/domain.xml" << SCRIPT
s/address="0\.0\.0\.0"/address="127.0.0.1"/g
s/<network-listener port="8080"/<network-listener address="127.0.0.1" port="$http_port"/
s/<network-listener port="8181"/<network-listener address="127.0.0.1" port="8181"/
s/<network-listener port="4848"/<network-listener address="127.0.0.1" port="$admin_port"/
s/special-admin-indicator="[^"]*"/special-admin-indicator="$(random_password)"/
s|<hazelcast-config-specific-configuration></hazelcast-config-specific-configuration>|$quiet|
SCRIPT
as_user grep -q "address=\"127.0.0.1\" port=\"$admin_port\"" "$new/config/domain.xml" ||
    fail "HOME: domain1 of $home is not as it was unpacked: its admin-listener is another"
as_user grep -qF "$quiet" "$new/config/domain.xml" ||
    fail "HOME: domain1 of $home is not as it was unpacked: its data grid is configured"

# An administrator must be able to read this file and connect to 127.0.0.1.
password=$(random_password)
install -o "$user" -g "$group" -m 600 /dev/null "$work/change"
echo "AS_ADMIN_PASSWORD=$password" | put "$new/admin-password"
printf 'AS_ADMIN_PASSWORD=\nAS_ADMIN_NEWPASSWORD=%s\n' "$password" > "$work/change"
run() {
    "$@" > "$work/output" 2>&1 || {
        tail -n 30 "$work/output" >&2
        fail "$what; the node keeps its configuration"
    }
}
what='the password of admin was not set, see above'
run asadmin --user admin --passwordfile "$work/change" change-admin-password --domaindir "$base" --domain_name server.new

if [ -n "$https_port" ]; then
    # What the domain came with signs for nobody. Its password is the domain's own, which every Payara has: the file is closed.
    key_store "$new/config/keystore.p12" changeit
fi

what="Payara does not start to be configured, see above and $new/logs; are ports $http_port, $admin_port, 8181, 3700, 3820, 3920 and 8686 free?"
# However this script ends: nobody else starts a server in this folder.
trap 'for process in $(servers_on "$new"); do kill -KILL "$process" || :; done; rm -rf "$work"' EXIT
run asadmin start-domain --timeout 180 --domaindir "$base" server.new

pool=resources.jdbc-connection-pool.parley.property
{
    cat "$here"/needed/*.asadmin "$here"/dedicated/*.asadmin
    # Payara makes the description anew for each request, so a stranger could keep all its threads busy.
    [ "$(setting PAYARA_OPENAPI)" = true ] || echo "set-openapi-configuration --enabled=false"
    # A server looks at the database when it is given the WAR, so it is shown an empty one. Disabled: it is loaded when the server
    # starts the next time, and then has its settings; a start that fails is therefore retried at the next start.
    echo "set $pool.URL=jdbc:h2:mem:install"
    echo "deploy --name parley --enabled=false $work/parley.war"
    if [ $database = postgresql ]; then
        cat "$here"/postgresql/*.asadmin
    fi
    # The node reads the database settings from its environment, so no server file holds the password.
    echo "set $pool.URL=\${ENV=PARLEY_DB_URL}"
    echo "set $pool.user=\${ENV=PARLEY_DB_USER}"
    echo "set $pool.password=\${ENV=PARLEY_DB_PASSWORD}"
    if [ -n "$(setting DWH_URL)" ]; then
        cat "$here"/sinks/*.asadmin
        dwh=resources.jdbc-connection-pool.dwh.property
        echo "set $dwh.URL=\${ENV=DWH_URL}"
        echo "set $dwh.user=\${ENV=DWH_USER}"
        echo "set $dwh.password=\${ENV=DWH_PASSWORD}"
    fi
    listeners=configs.config.server-config.network-config.network-listeners.network-listener
    echo "set $listeners.http-listener-1.address=$http_address"
    if [ -n "$https_port" ]; then
        sed "s/@PORT@/$https_port/; s/@ADDRESS@/$http_address/" "$here/https.template"
        # The same bounds as without TLS.
        sed -n 's/protocol\.http-listener-1\.http\./protocol.https.http./p' "$here"/dedicated/4?-http*.asadmin
    fi
    [ "$ipv4_only" = true ] || echo "delete-jvm-options -Djava.net.preferIPv4Stack=true"
    # The heap starts at its maximum. A node's needs are known, and a growing heap finds out too late that memory is short.
    echo "delete-jvm-options -Xmx512m"
    echo "create-jvm-options -Xmx$heap"
    echo "create-jvm-options -Xms$heap"
    # A JVM that ran out of memory is in no known state. It ends, and is started again; every answered write is in the database.
    # The dump says what filled the heap; it holds data, and is as large as the heap. The first one is not overwritten.
    printf 'create-jvm-options "-XX\\:%s"\n' +ExitOnOutOfMemoryError +HeapDumpOnOutOfMemoryError \
        "HeapDumpPath=$base/log/heap.hprof" "ErrorFile=$base/log/jvm-crash-%p.log"
    # The log is beside the domain, which this script rebuilds.
    echo "set-log-attributes com.sun.enterprise.server.logging.GFFileHandler.file=$base/log/server.log"
} > "$work/all.asadmin"
install -o "$user" -g "$group" -m 600 "$war" "$work/parley.war"
chmod 644 "$work/all.asadmin"
# A command that fails does not end the others, nor does the exit code always tell.
result=0
asadmin --user admin --passwordfile "$new/admin-password" --port "$admin_port" --echo multimode --file "$work/all.asadmin" \
    > "$work/output" 2>&1 || result=$?
if [ $result != 0 ] || grep -qE '^Command [^ ]+ failed\.' "$work/output"; then
    grep -B 4 -E '^Command [^ ]+ failed\.' "$work/output" >&2 || tail -n 30 "$work/output" >&2
    fail 'Payara refused a command, see above; the node keeps its configuration'
fi
what='Payara does not stop after it was configured'
run asadmin stop-domain --domaindir "$base" server.new
trap 'rm -rf "$work"' EXIT

as_user sed -i '/<application-ref/s/ enabled="false"//' "$new/config/domain.xml"
as_user grep -q '<application-ref[^>]*ref="parley"' "$new/config/domain.xml" || fail 'the WAR is not in domain.xml; the node keeps its configuration'
as_user rm -rf "$new/osgi-cache" "$new/logs"
as_user mkdir "$new/logs"
keep_password "$base/server/parley-admin-password" "$new/parley-admin-password"
replace
[ -z "$https_port" ] || echo "HTTPS at https://$http_address:$https_port/parley/api/v1"
echo "Installed in $base with $database; API at http://$http_address:$http_port/parley/api/v1, health at http://$http_address:$http_port/health"
