# shellcheck shell=sh
# The machine of TestMachine.java. Source it in a mount namespace of its own, in a folder that has the distribution in "parley".
# The user ann has a home and a real sudo. The disks are in memory, and the functions here stand in for systemd.
set -eu
umask 022
here=$PWD
unit=$here/etc/systemd/system/parley.service

# The JDK may be in one of the folders that are about to be hidden.
mkdir jdk
mount --rbind "$JAVA_HOME" jdk
# As on a machine with systemd, new namespaces receive this one's mounts. Nothing reaches the real machine, since unshare made them private.
mount --make-rshared /
for folder in /home /media /mnt /run /srv; do mount -t tmpfs -o mode=755 system $folder; done

# PATH has this Java first, which is too old. Only JAVA_HOME leads to a good one.
mkdir old
printf '#!/bin/sh\necho "java full version \\"11.0.2\\"" >&2\n' > old/java
chmod 755 old/java

{ grep '^root:' /etc/passwd; echo 'ann:*:4711:4711::/home/ann:/bin/sh'; } > passwd
{ grep '^root:' /etc/group; echo 'ann:x:4711:'; } > group
cat > sudoers << END
Defaults env_reset, env_keep=INSTALL_ROOT, secure_path="$here/old:/usr/sbin:/usr/bin:/sbin:/bin"
Defaults !pam_acct_mgmt, !pam_session, !pam_setcred, !syslog, !fqdn
ann ALL=(ALL) NOPASSWD: ALL
END
chmod 440 sudoers
for file in passwd group sudoers; do [ ! -e /etc/$file ] || mount --bind $file /etc/$file; done
install -d -o ann -g ann /home/ann

# Runs a script in ann's shell, in the distribution.
ann() {
    setpriv --reuid ann --regid ann --init-groups env -i -C "$here/parley" PATH=/usr/bin:/bin HOME=/home/ann \
        "JAVA_HOME=$here/jdk" "INSTALL_ROOT=$here" sh -c "$1"
}

# Installs the service with these options, and ports that the test has chosen. Its folder is the last trial's, and its backup is plain.
install_service() {
    ann "PARLEY_DATA=${tried:-} sudo --preserve-env=JAVA_HOME,PARLEY_DATA bin/parley-server install $PORTS -Dparley.backup.unencrypted=true $*"
}

# Makes ann a data folder in which a node has run.
trial() {
    tried=$1
    install -d -o ann -g ann "$1" "$1/n1"
}

# Mounts a new disk, which ann may write to, and which has the folder "parley".
plug() {
    mkdir -p "$1"
    mount -t tmpfs -o mode=755 "$2" "$1"
    install -d -o ann -g ann "$1/parley"
}

# Mounts a share whose server never answers. Once "exec 9>&-" has closed the connection, each call fails at once instead.
hanging_share() {
    exec 9<> /dev/fuse
    mount -i -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0,allow_other share "$1"
}

# Starts a process in a namespace with the unit's mounts. It ends with this script, or at the next start.
start_service() {
    rm -f started running
    mkfifo started running
    unshare -m --propagation slave sh "$here/unit-mounts.sh" "$unit" < running > started 8>&- 9>&- &
    service=$!
    exec 8> running
    timeout 120 grep -q ready started || { kill -9 "$service" 2> /dev/null || :; echo 'the unit does not start'; return 1; }
}

# Runs a command as the service would.
in_service() {
    nsenter -t "$service" -m setpriv --reuid ann --regid ann --init-groups "$@"
}
