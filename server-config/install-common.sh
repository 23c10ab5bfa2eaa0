# Shared code of both install.sh scripts. They source this file; do not run it.
# Wants: server (its name). Sets: home, war, libraries, settings, base, user, java, and what the settings say.

fail() {
    echo "install.sh: $*" >&2
    exit 1
}

# The last line that sets a name in the settings, without its quotes.
setting() {
    sed -n "s/^$1=//p" "$settings" | tail -n 1 | sed "s/[[:space:]]*\$//; s/^'\(.*\)'[[:space:]]*\$/\1/; s/^\"\(.*\)\"[[:space:]]*\$/\1/"
}

required() {
    value=$(setting "$1")
    [ -n "$value" ] || fail "$1: not set in $settings, want $2"
    echo "$value"
}

needs_postgresql_driver() {
    [ "$database" = postgresql ] || [ -n "$(setting DWH_URL)" ]
}

port() {
    value=$(required "$1" 'a port')
    case $value in
        *[!0-9]*) fail "$1: got $value, want 1 to 65535" ;;
    esac
    [ "$value" -ge 1 ] && [ "$value" -le 65535 ] || fail "$1: got $value, want 1 to 65535"
    echo "$value"
}

# Runs a command as the user that the node runs as. Use this for all work in the node's folders: its user may have put a
# link there, which root would follow.
as_user() {
    # In a session of its own: it cannot type into root's terminal.
    (cd / && setsid -w runuser -u "$user" -- env "HOME=$base/server.new" "JAVA_HOME=$java_home" "AS_JAVA=$java_home" "$@")
}

# Runs a command as the owner of the server's folder: the node's user, unless root's script says otherwise.
as_owner() {
    as_user "$@"
}

# Writes standard input to a file of the server's folder, which others cannot read.
put() {
    as_owner sh -c 'umask 077; cat > "$1"' put "$1"
}

# Copies what is in a folder to the server's; some of it root alone can read.
copy() {
    as_owner mkdir -p "$2"
    tar -C "$1" -cf - . | as_owner sh -c 'umask 077; tar -C "$1" -xf - --no-same-permissions' copy "$2"
}

# Whether only root may write to a folder and its parents. Otherwise somebody could replace it with a link. Root creates missing folders.
root_alone() {
    folder=$1
    while [ "$folder" != / ]; do
        [ ! -L "$folder" ] || fail "$folder is a link, want a folder"
        if [ -e "$folder" ] && [ -n "$(find "$folder" -maxdepth 0 \( ! -user root -o -perm /go=w ! -perm -o=t \))" ]; then
            fail "$folder: others than root may write there, want a folder of root's (mode 755)"
        fi
        folder=$(dirname "$folder")
    done
}

# Root runs programs from a folder, or copies files from it. So the node's user must not be able to change anything in it, or above it.
protected() { # what it is, folder
    open=$(find -H "$2" -xdev -user "$user" -print -quit 2> /dev/null || :)
    [ -n "$open" ] || open=$(as_user find -H "$2" -xdev -writable -print -quit 2> /dev/null || :)
    for folder in "$2" "$(readlink -f "$2")"; do
        while [ -z "$open" ] && [ "$folder" != "$(dirname "$folder")" ]; do
            folder=$(dirname "$folder")
            open=$(as_user find -H "$folder" -maxdepth 0 \( -user "$user" -o -writable ! -perm -o=t \) 2> /dev/null || :)
        done
    done
    [ -z "$open" ] || fail "$1: user $user may change $open, want it to be root's alone (chown -R root: and chmod -R go-w)"
}

# Makes root the owner of BASE, even if the node's user has owned it. Nobody else can replace it.
own() {
    root_alone "$(dirname "$1")"
    [ ! -L "$1" ] || fail "$1 is a link, want a folder"
    mkdir -p "$1"
    chown -h root:root "$1"
    chmod 755 "$1"
}

# A folder of the node's user in BASE, which is root's by now.
hand_over() {
    [ ! -L "$1" ] || fail "$1 is a link, want a folder"
    [ -d "$1" ] || mkdir -m 700 "$1"
    chown -h "$user:$group" "$1"
}

readable() {
    as_user test -r "$1" || fail "$1: user $user cannot read it; mind the folders above"
}

# An address of this machine, where a number can be looked up; a name is taken as it is.
local_address() {
    case $2 in
        '' | *[!0-9.]* | 0.0.0.0) return 0 ;;
    esac
    if command -v ip > /dev/null && ! ip -o address show | grep -qF " $2/"; then
        fail "$1: got $2, want an address of this machine"
    fi
}

# A node refuses calls that come in clear from elsewhere, but by then their passwords have crossed the network.
encrypted() { # address, HTTPS port, proxies
    case $1 in
        127.*.*.* | ::1 | localhost) ;;
        *) [ -n "$2$3" ] || fail "HTTP_ADDRESS: got $1 without TLS, want 127.0.0.1, or HTTPS_CERTIFICATE and HTTPS_KEY, or PARLEY_HTTP_PROXIES" ;;
    esac
}

# Whether the JVM keeps to IPv4. With IPv6, a server on 0.0.0.0 also listens on every IPv6 address, which a firewall may not cover.
keeps_to_ipv4() { # address, IPV6
    case $2 in
        true) echo false ;;
        false)
            case $1 in
                *:*) fail "IPV6: got false with HTTP_ADDRESS $1, want true, or an IPv4 address" ;;
            esac
            echo true
            ;;
        '') if [ "$1" = 0.0.0.0 ]; then echo true; else echo false; fi ;;
        *) fail "IPV6: got $2, want true or false" ;;
    esac
}

# The processes of servers on a folder: it is among their arguments. Other users may write there what they like.
servers_on() {
    for process in $(find /proc -maxdepth 1 -name '[0-9]*' \( -user "$user" -o -user root \) 2> /dev/null); do
        if tr '\0' '\n' 2> /dev/null < "$process/cmdline" |
            grep -qE "^-D(jboss.server.base.dir|com.sun.aas.instanceRoot)=$1/?\$"; then
            echo "${process#/proc/}"
        fi
    done
}

# Certificate and key as servers read them: a PKCS#12 file with this password.
key_store() {
    (
        umask 077
        printf '%s\n' "$2" > "$work/key-store-password"
        openssl pkcs12 -export -name parley -in "$https_certificate" -inkey "$https_key" \
            -passout "file:$work/key-store-password" -out "$work/key-store" 2> "$work/output"
    ) || {
        cat "$work/output" >&2
        fail "HTTPS_CERTIFICATE, HTTPS_KEY: openssl makes no key store of $https_certificate and $https_key, see above; the node keeps its configuration"
    }
    put "$1" < "$work/key-store"
    rm -f "$work/key-store-password" "$work/key-store"
}

# Overrides WildFly's modules in the folder $2 with the newer jars in $1. A jar of another release line is for another server.
# All of Jackson 2 counts as one line, because its minor versions are compatible and only some of them get fixes.
override_modules() {
    copied=:
    for newer in "$1"/*.jar; do
        newer=${newer##*/}
        case $newer in jackson-*) line=${newer%%.*} ;; *) line=${newer%.[0-9]*.jar} ;; esac
        older=$(find "$2/system/layers/base" -name "$line.[0-9]*.jar")
        if [ -n "$older" ] && [ "$(printf '%s\n' "${older##*/}" "$newer" | sort -V | tail -n 1)" != "${older##*/}" ]; then
            own=$(dirname "$older")
            module=$2/${own#"$2/system/layers/base/"}
            root_alone "$module"
            install -d "$module"
            # A module may have several jars, and is copied only for the first of them.
            case $copied in *":$own:"*) ;; *) install -m 644 "$own"/*.jar "$own/module.xml" "$module" ;; esac
            copied=$copied$own:
            install -m 644 "$1/$newer" "$module"
            sed -i "s/${older##*/}/$newer/" "$module/module.xml"
            rm "$module/${older##*/}"
        fi
    done
}

random_password() {
    od -An -tx1 -N24 /dev/urandom | tr -d ' \n'
}

# The password that a new H2 database is made with, if none is set. With CIPHER=AES there are two: that of the files first.
new_database_password() {
    url=$(setting PARLEY_DB_URL)
    file=${url#jdbc:h2:file:}
    [ ! -e "${file%%;*}.mv.db" ] ||
        fail "PARLEY_DB_PASSWORD: not set in $settings, and the database is there: want the password that it was made with"
    password=$(random_password)
    case $url in
        *[Cc][Ii][Pp][Hh][Ee][Rr]=*) password="$(random_password) $password" ;;
    esac
    grep -v '^PARLEY_DB_PASSWORD=' "$settings" | (umask 077; cat > "$work/settings")
    echo "PARLEY_DB_PASSWORD='$password'" >> "$work/settings"
    cat "$work/settings" > "$settings"
    rm -f "$work/settings"
    echo "PARLEY_DB_PASSWORD: a random one is in $settings"
}

common() {
    # What the node's user must read is readable, whatever root's own mask is; the folders around it are closed.
    umask 022
    [ $# -ge 4 ] && [ $# -le 6 ] ||
        fail "usage: install.sh HOME WAR LIBRARIES SETTINGS [BASE [USER]]; see its first lines"
    [ "$(id -u)" = 0 ] || fail "got user $(id -un), want root: it gives files to the node's user"
    home=$(readlink -f "$1") && [ -d "$home" ] || fail "HOME: got $1, want the folder of the unpacked server"
    war=$(readlink -f "$2") && [ -f "$war" ] || fail "WAR: got $2, want the file parley.war"
    libraries=$(readlink -f "$3") && [ -d "$libraries" ] || fail "LIBRARIES: got $3, want the distribution's lib or the build's target/server"
    settings=$(readlink -f "$4") && [ -f "$settings" ] || fail "SETTINGS: got $4, want a copy of parley.env"
    # Links in its path are looked for, not followed.
    base=$(realpath -ms "${5:-/var/lib/parley}")
    user=${6:-parley}
    case $base in
        *[!A-Za-z0-9/._-]* | /) fail "BASE: got $base, want a path of A-Z a-z 0-9 / . _ -" ;;
    esac

    id "$user" > /dev/null 2>&1 ||
        fail "USER: there is no $user. Make it: useradd --system --home-dir $base --shell /usr/sbin/nologin $user"
    [ "$(id -u "$user")" != 0 ] || fail "USER: got root, want one who may do nothing else"
    group=$(id -gn "$user")
    # Root runs and reads the files that it names.
    [ -z "$(find "$settings" \( ! -user root -o -perm /go=w -o -perm /o=rwx \))" ] ||
        fail "SETTINGS: others than root may write $settings, or read it: chown root:$group $settings; chmod 640 $settings"
    root_alone "$(dirname "$settings")"
    java_home=$(required JAVA_HOME 'the home of a JDK')
    java=$java_home/bin/java
    [ -x "$java" ] || fail "JAVA_HOME: got $java_home, want the home of a JDK: there is no bin/java"
    protected JAVA_HOME "$java_home"
    protected HOME "$home"
    protected WAR "$war"
    protected 'these scripts' "$(dirname "$here")"
    for library in "$libraries"/*-lib; do
        protected LIBRARIES "$library"
    done
    version=$(as_user "$java" -version 2>&1 | sed -n 's/.*version "\([0-9]*\).*/\1/p')
    [ "${version:-0}" -ge 17 ] || fail "JAVA_HOME: got Java ${version:-?}, want 17 or newer"

    http_address=$(required HTTP_ADDRESS 'an address of this machine')
    ipv4_only=$(keeps_to_ipv4 "$http_address" "$(setting IPV6)")
    http_port=$(port HTTP_PORT)
    admin_port=$(port ADMIN_PORT)
    [ "$http_port" != "$admin_port" ] || fail "ADMIN_PORT: got $admin_port, which is HTTP_PORT too, want another"
    https_port=''
    https_certificate=$(setting HTTPS_CERTIFICATE)
    https_key=$(setting HTTPS_KEY)
    if [ -n "$https_certificate$https_key" ]; then
        [ -f "$https_certificate" ] || fail "HTTPS_CERTIFICATE: got $https_certificate, want a PEM file"
        [ -f "$https_key" ] || fail "HTTPS_KEY: got $https_key, want a PEM file"
        [ -z "$(find -L "$https_key" -perm /o=rwx)" ] || fail "HTTPS_KEY: others may read $https_key: chmod o= $https_key"
        https_port=$(port HTTPS_PORT)
        for other in "$http_port" "$admin_port"; do
            [ "$https_port" != "$other" ] || fail "HTTPS_PORT: got $https_port, which is another port too, want another"
        done
        command -v openssl > /dev/null || fail 'HTTPS_CERTIFICATE: needs openssl, which is not there'
    fi
    encrypted "$http_address" "$https_port" "$(setting PARLEY_HTTP_PROXIES)"
    heap=$(required HEAP 'such as 512m')
    echo "$heap" | grep -qE '^[1-9][0-9]*[kKmMgG]$' || fail "HEAP: got $heap, want a number and k, m or g, such as 512m"
    required PARLEY_NODE_ID "this node's name" > /dev/null
    local_address HTTP_ADDRESS "$http_address"
    local_address PARLEY_HAZELCAST_BIND "$(setting PARLEY_HAZELCAST_BIND)"
    secret=$(setting PARLEY_CLUSTER_SECRET_FILE)
    if [ -n "$secret" ]; then
        [ -f "$secret" ] || fail "PARLEY_CLUSTER_SECRET_FILE: got $secret, want a file with one line, as openssl rand -base64 32 makes it"
        [ -z "$(find -L "$secret" -perm /o=rwx)" ] ||
            fail "PARLEY_CLUSTER_SECRET_FILE: others may read $secret: chown root:$group $secret; chmod 640 $secret"
    elif [ -n "$(setting PARLEY_HAZELCAST_MEMBERS)" ] && [ -z "$(setting PARLEY_CLUSTER_SECRET)$(setting PARLEY_CLUSTER_CERTIFICATE)" ]; then
        fail "PARLEY_CLUSTER_SECRET_FILE: got nothing, want a file that all nodes share, as openssl rand -base64 32 makes it, because PARLEY_HAZELCAST_MEMBERS is set"
    fi
    for name in PARLEY_CLUSTER_SECRET_FILE PARLEY_CLUSTER_CERTIFICATE PARLEY_CLUSTER_KEY PARLEY_CLUSTER_AUTHORITIES \
        PARLEY_ADMIN_PASSWORD_FILE PARLEY_USERS_FILE PARLEY_JWT_KEYS PARLEY_LINK_AUTHORITIES \
        PARLEY_LINK_PROXY_LOGIN_FILE PARLEY_SINKS_PROXY_LOGIN_FILE; do
        case $(setting "$name") in
            '' | https:* | http:*) ;;
            *) readable "$(setting "$name")" ;;
        esac
    done
    if [ -n "$(setting PARLEY_LINK_URL)" ]; then
        required PARLEY_LINK_TOKEN_FILE "a file for the site's token" > /dev/null
        # The token may come later.
        [ ! -e "$(setting PARLEY_LINK_TOKEN_FILE)" ] || readable "$(setting PARLEY_LINK_TOKEN_FILE)"
    fi
    case $(setting DWH_URL) in
        '') ;;
        jdbc:postgresql:*)
            required DWH_USER 'the user of the database for sinks' > /dev/null
            required DWH_PASSWORD 'the password of DWH_USER' > /dev/null
            ;;
        *) fail 'DWH_URL: got another kind of URL, want one that begins with jdbc:postgresql:' ;;
    esac
    required PARLEY_DB_USER "the database's user" > /dev/null
    grep -q '^PARLEY_DB_PASSWORD=' "$settings" || fail "PARLEY_DB_PASSWORD: not set in $settings, want the line there"
    case $(required PARLEY_DB_URL 'a JDBC URL') in
        jdbc:h2:*) database=h2 ;;
        jdbc:postgresql:*)
            database=postgresql
            required PARLEY_DB_PASSWORD 'the password of its user' > /dev/null
            ;;
        *) fail "PARLEY_DB_URL: got $(setting PARLEY_DB_URL), want jdbc:h2:… or jdbc:postgresql:…" ;;
    esac

    running=$(servers_on "$base/server")
    [ -z "$running" ] || fail "the node runs, process $running: stop it first (systemctl stop parley-$server)"
    running=$(servers_on "$base/server.new")
    [ -z "$running" ] || fail "an earlier install.sh left process $running, or still runs: end it first (kill $running)"

    work=$(mktemp -d)
    chmod 755 "$work"
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    own "$base"
    hand_over "$base/data"
    hand_over "$base/key"
    hand_over "$base/log"
    [ -n "$(setting PARLEY_DB_PASSWORD)" ] || new_database_password
    # Built beside the old one, and put in its place when all went well.
    rm -rf "$base/server.new"
    mkdir -m 700 "$base/server.new"
    readable "$home"
}

# Keeps the first password of admin, which the log names to those who have not logged in yet.
keep_password() {
    if as_user test -f "$1"; then
        as_user install -D -m 600 "$1" "$2"
    fi
}

# Puts the new folder in place of the old one.
replace() {
    rm -rf "$base/server.old"
    [ ! -e "$base/server" ] || mv -T "$base/server" "$base/server.old"
    mv -T "$new" "$base/server"
    rm -rf "$base/server.old"
}
