#!/bin/sh
# A step of both images: installs a node as on any machine, and leaves some settings to the container's start.
#
#   install.sh SERVER HOME DATABASE
#
#   SERVER    wildfly or payara
#   HOME      the unpacked server
#   DATABASE  h2 or postgresql
set -eu
here=$(cd "$(dirname "$0")" && pwd)
server=$1 home=$2 database=$3
case $database in
    h2) url='jdbc:h2:file:/var/lib/parley/data/parley' ;;
    postgresql) url='jdbc:postgresql://localhost/parley' ;;
    *) echo "DATABASE: got $database, want h2 or postgresql" >&2 && exit 1 ;;
esac

# The distribution may have been unpacked with any umask.
chmod -R a+rX,go-w "$home" /parley

# In a container the log is what it prints.
case $server in
    wildfly) console=console.cli ;;
    *) console=console.asadmin ;;
esac
cp "$here/$console" "$here/../$server/dedicated/90-$console"

# start.sh puts another certificate in place of this one.
mkdir -m 700 /etc/parley
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=parley \
    -keyout /etc/parley/https.key -out /etc/parley/https.pem 2> /dev/null
# Every image has the data source jdbc/dwh. It connects only when a sink uses it, with the values that start.sh gets.
cat > /etc/parley/parley.env << END
JAVA_HOME='$JAVA_HOME'
HTTP_ADDRESS='0.0.0.0'
HTTP_PORT='8080'
HTTPS_PORT='8443'
HTTPS_CERTIFICATE='/etc/parley/https.pem'
HTTPS_KEY='/etc/parley/https.key'
ADMIN_PORT='9990'
HEAP='512m'
PARLEY_NODE_ID='container'
PARLEY_DB_URL='$url'
PARLEY_DB_USER='parley'
PARLEY_DB_PASSWORD='told when it starts'
DWH_URL='jdbc:postgresql://localhost/dwh'
DWH_USER='parley'
DWH_PASSWORD='told when it starts'
END
chmod 600 /etc/parley/parley.env
"$here/../$server/install.sh" "$home" /parley/lib/parley.war /parley/lib /etc/parley/parley.env
