# shellcheck shell=sh
# Makes the mounts that the unit in $1 asks for, prints "ready", and lasts until its input ends. Run it in a new mount namespace.
# It follows systemd's namespace.c. Each path is looked up, and is bound to itself unless it is a mount point. Then the mounts at
# and below each read-only path become read-only, except those below a writable path. Mounts that come later stay as they are.
set -eu
export LC_ALL=C

setting() {
    sed -n "s/^$1=//p" "$unit" | sed 's/%%/%/g' | xargs -r -n 1 printf '%s\n'
}

entries() {
    setting ReadWritePaths | sed 's/^/rw /'
    setting StateDirectory | sed 's,^,rw -/var/lib/,'
    setting ReadOnlyPaths | sed 's/^/ro /'
    case $(setting ProtectSystem) in
        strict) printf '%s\n' 'ro /' 'rw /dev' 'rw /proc' 'rw /sys' ;;
        full) printf 'ro -%s\n' /boot /efi /etc /usr ;;
    esac
    case $(setting ProtectHome) in read-only | true) printf 'ro -%s\n' /home /root ;; esac
}

unit=$1
# A dash excuses only a missing path, and no other error.
found=$(entries | while read -r mode path; do
    if real=$(realpath -e "${path#-}" 2>&1) && real=$(stat -c %n "$real" 2>&1); then
        echo "$real|$mode"
    else
        case $path$real in -*'No such file'*) ;; *) echo "$real" >&2; exit 1 ;; esac
    fi
done)
found=$(echo "$found" | sort -t '|' -k 1,1)

echo "$found" | while IFS='|' read -r path mode; do
    mountpoint -q "$path" || mount --rbind "$path" "$path"
done
awk '{ gsub(/\\040/, " ", $5); print $5 }' /proc/self/mountinfo | sort -u | while read -r point; do
    # The longest path at or above a mount decides.
    mode=$(echo "$found" | awk -F '|' -v point="$point/" '$1 == "/" || index(point, $1 "/") == 1 { mode = $2 } END { print mode }')
    # Like systemd, this is lenient about mounts that are hidden or refuse.
    [ "$mode" != ro ] || mount -i -c -o remount,bind,ro "$point" 2> /dev/null || :
done
echo ready
exec cat > /dev/null
