# shellcheck shell=sh disable=SC2154
# Root's part of parley-server install, which sets $home, $unit and $java. All work in the data folder is left to its owner, because root
# would follow the links there. INSTALL_ROOT stands in for / in the system's paths.
target=${INSTALL_ROOT:-}/opt/parley-server
data=${PARLEY_DATA:-} backup='' previous=''
for argument in "$@"; do
    case $previous in --data | --backup) argument=$previous=$argument ;; esac
    case $argument in
        -h | --help | -V | --version) return ;;
        --data=[!-]*) data=${argument#*=} ;;
        --backup=[!-]*) backup=${argument#*=} ;;
    esac
    previous=$argument
done
command -v systemctl > /dev/null || fail "this machine has no systemd; have its service manager run $home/bin/parley-server --data FOLDER"
[ "$(id -u)" = 0 ] || fail 'install needs root; run it with sudo'

# Root may have no rights on a share, so the folder's owner looks.
holds() {
    [ -e "$data" ] && owner=$(stat -L -c %u "$data") && setpriv --reuid "$owner" --regid "$(id -g "$owner")" --init-groups test -e "$data/$1"
}

# Creates a missing folder for the user, and gives up on a share that hangs. The launcher then says why a folder cannot be used.
# The user tries first, because chown fails on FAT, on exFAT and under root_squash, where the user may be able to write all the same.
provide() {
    # shellcheck disable=SC2016
    timeout -k 1 20 sh -c 'setpriv --reuid "$2" --regid "$3" --init-groups mkdir "$1" || [ -e "$1" ] ||
        { mkdir "$1" && { chown -h "$2:$3" "$1" || rmdir "$1"; }; }' sh "$1" "$user" "$group" 2> /dev/null || true
}

user=${SUDO_USER:-root} installed='' running=false
[ ! -e "$unit" ] || installed=$(sed -n 's/^# Data folder: //p' "$unit")
if [ -z "$data" ] && [ -n "$installed" ]; then
    data=$installed
    holds parley.properties ||
        fail "the service's data is not in $data; mount its disk, or give that folder to --data for a new, empty node"
fi
if [ -z "$data" ]; then
    [ ! -e "${INSTALL_ROOT:-}/etc/parley/parley.env" ] || fail 'upgrade the node of /etc/parley/parley.env with its install.sh, or give --data for a second node'
    # sudo drops PARLEY_DATA without a word, so the default folder may not be the one that the caller means.
    fail 'the first install needs --data FOLDER, because sudo drops PARLEY_DATA; name the folder of your node, such as ~/parley-data, or an empty one for a new node'
fi
data=$(realpath -ms "$data")
[ "${installed:-$data}" = "$data" ] || fail "the service has its data in $installed; to replace it, stop it and delete $unit"
case $data/ in "$home"/* | "$target"/*) fail "$data is inside the distribution, which an upgrade replaces; give --data a folder outside it" ;; esac
[ ! -e "$data" ] || user=$(stat -L -c %U "$data")
group=$(id -g "$user")
[ "$user" != root ] || echo "warning: the node will run as root; to avoid that, give --data a folder that another user owns" >&2
[ -d "$(dirname "$data")" ] || fail "cannot give $data to $user; is its disk mounted?"
provide "$data"
[ -z "$backup" ] || provide "$backup"
booted=${INSTALL_ROOT:-}/run/systemd/system
[ ! -d "$booted" ] || case $(systemctl is-active parley 2> /dev/null) in active | activating) running=true ;; esac
if holds n1; then age=the; else age=new; fi
echo "Installing the service parley for the user $user, with $age data in $data"

# Root owns the copy, so the node cannot change its code. A running service is left alone until the options are checked.
trap 'rm -rf "$target.new"' EXIT
rm -rf "$target.new"
(umask 022 && mkdir -p "${target%/*}" "${unit%/*}")
cp -R "$home" "$target.new"
# Invitations, keys and passphrases are often left beside the distribution's own files, and everybody may read the copy.
find "$target.new" -maxdepth 1 -type f ! -name README.md ! -name LICENSE ! -name SHA256SUMS ! -name bom.json -delete
find "$target.new" -name .env -type f -delete
chmod -R u=rwX,go=rX "$target.new"
# Links are kept, because an update of Java may move its real folder.
java=$(realpath -s "$(command -v "$java")")
case $java in */bin/java) ;; *) java=$(realpath "$java") ;; esac
text=$(PARLEY_DATA=$data LC_ALL=C.UTF-8 setpriv --reuid "$user" --regid "$group" --init-groups "$java" -XX:TieredStopAtLevel=1 \
    "-Dservice.program=$target/bin/parley-server" "-Dservice.java=${java%/bin/java}" "-Dservice.running=$running" \
    -cp "$target.new/lib/parley-classes.jar" io.parley.run.dist.Server "$target.new" "$@")

[ $running = false ] || systemctl stop parley
rm -rf "$target"
mv "$target.new" "$target"
(umask 022 && printf '# Data folder: %s\n%s\n' "$data" "$text" > "$unit")
systemctl ${INSTALL_ROOT:+"--root=$INSTALL_ROOT"} --quiet enable parley
if [ -d "$booted" ]; then
    systemctl daemon-reload
    # A node that joins a large cluster takes long, so its progress is shown.
    journalctl -u parley -f -n 0 -o cat --grep 'is catching up' 2> /dev/null &
    follower=$!
    trap 'kill "$follower" 2> /dev/null || true' EXIT
    trap 'exit 130' INT
    systemctl start parley || { journalctl -u parley -n 15 -o cat --no-pager >&2; fail 'the service did not start, and keeps trying; its last log lines are above, and journalctl -u parley has all'; }
    echo "The node is ready, and starts at boot. Its commands are in $target/bin"
else
    echo "The service is enabled but not started, because systemd is not running. Its command is in $unit"
fi
exit
