#!/bin/sh
# Starts the node of this container. Its settings are environment variables (src/docs/reference/settings.md); beside them:
#
#   HEAP               of the JVM, 512m if left out
#   ADMIN_PASSWORD     of the user admin; left out, a random one is in data/admin-password
#   START              seconds after which a node that has not started is ended, 300 if left out: more for the migration of a large database
#   IPV6               true to listen and connect over IPv6 too
#   DWH_URL            the PostgreSQL database behind jdbc/dwh, with DWH_USER and DWH_PASSWORD
#   /run/parley/tls    tls.crt and tls.key, PEM, for HTTPS; without them the node signs a certificate itself
set -eu
umask 077
cd /var/lib/parley
server=$PWD/server

# One password a file, made with the data and kept with it.
kept() {
    if [ ! -s "data/$1" ]; then
        openssl rand -hex 24 > "data/$1.new"
        sync "data/$1.new"
        mv "data/$1.new" "data/$1"
    fi
    cat "data/$1"
}

export PARLEY_NODE_ID="${PARLEY_NODE_ID:-$(hostname)}"
export PARLEY_HAZELCAST_BIND="${PARLEY_HAZELCAST_BIND:-$(hostname -i | cut -d ' ' -f 1)}"
export PARLEY_DB_URL="${PARLEY_DB_URL:-jdbc:h2:file:$PWD/data/parley;WRITE_DELAY=2147483647;DB_CLOSE_ON_EXIT=FALSE}"
export PARLEY_DB_USER="${PARLEY_DB_USER:-parley}"
if [ -z "${PARLEY_DB_PASSWORD:-}" ]; then
    if [ -e data/parley.mv.db ] && [ ! -s data/database-password ]; then
        echo "data/database-password: is not there, and the database is: want the password that it was made with" >&2
        exit 1
    fi
    PARLEY_DB_PASSWORD=$(kept database-password)
fi
export PARLEY_DB_PASSWORD
if [ -z "${PARLEY_USERS_FILE:-}${PARLEY_ADMIN_PASSWORD_FILE:-}" ]; then
    [ -z "${ADMIN_PASSWORD:-}" ] || printf '%s\n' "$ADMIN_PASSWORD" > data/admin-password
    kept admin-password > /dev/null
    # A volume may have given it to the group.
    chmod 600 data/admin-password
    export PARLEY_ADMIN_PASSWORD_FILE="$PWD/data/admin-password"
fi
unset ADMIN_PASSWORD
# Kubernetes lets the fsGroup write to a volume's files when it mounts it. The node would then refuse the key that it has made there.
if [ -f "${PARLEY_TLOG_KEY_FILE:-}" ]; then
    find -H "$PARLEY_TLOG_KEY_FILE" -user "$(id -u)" -perm -g=w -exec chmod g-w {} +
fi

refuse() {
    echo "$*" >&2
    exit 1
}
case ${DWH_URL:-} in
    '') ;;
    jdbc:postgresql:*) [ -n "${DWH_PASSWORD:-}" ] || refuse 'DWH_PASSWORD: not set, want the password of DWH_USER' ;;
    *) refuse 'DWH_URL: got another kind of URL, want one that begins with jdbc:postgresql:' ;;
esac
# The server's configuration names these, whether or not a sink uses them.
export DWH_URL="${DWH_URL:-jdbc:postgresql://127.0.0.1:5432/dwh}" DWH_USER="${DWH_USER:-parley}" DWH_PASSWORD="${DWH_PASSWORD:-unset}"

case ${IPV6:-false} in
    true) stack='s/preferIPv4Stack=true/preferIPv4Stack=false/' ;;
    false) stack='s/preferIPv4Stack=false/preferIPv4Stack=true/' ;;
    *) refuse "IPV6: got $IPV6, want true or false" ;;
esac

certificate=/run/parley/tls/tls.crt
key=/run/parley/tls/tls.key
if [ ! -f "$certificate" ]; then
    echo "No certificate in /run/parley/tls: HTTPS has one that this node has signed itself."
    certificate=$server/https.pem
    key=$server/https.key
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 365 -subj "/CN=$PARLEY_NODE_ID" \
        -addext "subjectAltName=DNS:$PARLEY_NODE_ID,DNS:localhost,IP:127.0.0.1" -keyout "$key" -out "$certificate" 2> /dev/null
fi
key_store() {
    KEY_STORE_PASSWORD=$2 openssl pkcs12 -export -name parley -in "$certificate" -inkey "$key" -passout env:KEY_STORE_PASSWORD -out "$1"
}

# Runs the server. If the database was unavailable, the server would run forever without the application. So this stops it, and
# the container runtime restarts it.
run() {
    # Left from the last run. Another process may have that process id by now.
    rm -f "$server/config/pid"
    "$@" &
    process=$!
    trap 'kill "$process" 2> /dev/null || :' TERM INT
    left=${START:-300}
    while kill -0 "$process" 2> /dev/null && ! /parley/health.sh started; do
        left=$((left - 5))
        # WildFly names a deployment that has failed; only a restart fixes that.
        ! curl -s -m 5 http://127.0.0.1:9990/health/ready | grep -q FAILED || left=0
        if [ "$left" -le 0 ]; then
            echo "Parley has not started within ${START:-300} s, or its deployment has failed: see above." >&2
            kill "$process"
            late=1
            break
        fi
        sleep 5 &
        wait $! || :
    done
    # A signal interrupts waiting, too.
    while :; do
        result=0
        wait "$process" || result=$?
        kill -0 "$process" 2> /dev/null || break
    done
    # Payara's domain ends after the process that has started it.
    domain=$(cat "$server/config/pid" 2> /dev/null || echo none)
    while [ -d "/proc/$domain" ]; do
        sleep 1
    done
    exit "${late:-$result}"
}

if [ -d /opt/wildfly ]; then
    key_store "$server/configuration/https.p12" \
        "$(sed -n 's/.*clear-text="\([0-9a-f]*\)".*/\1/p' "$server/configuration/standalone.xml" | head -n 1)"
    export RUN_CONF="$server/configuration/standalone.conf" LAUNCH_JBOSS_IN_BACKGROUND=1
    sed -i "s/^JAVA_OPTS=\"-Xms.*/JAVA_OPTS=\"-Xms${HEAP:=512m} -Xmx$HEAP\"/; $stack" "$RUN_CONF"
    run /opt/wildfly/bin/standalone.sh --server-config=standalone.xml "-Djboss.server.base.dir=$server"
fi
key_store "$server/config/keystore.p12" changeit
sed -i "s/>-Xm\([sx]\)[0-9]*[kKmMgG]</>-Xm\1${HEAP:=512m}</; $stack" "$server/config/domain.xml"
export AS_JAVA="$JAVA_HOME"
run /opt/payara7/bin/asadmin start-domain --verbose --domaindir "$PWD" server
