# shellcheck shell=sh
# Finds Java for the scripts in bin, and sets $java.

fail() {
    echo "error: $*" >&2
    exit 2
}

dropped=${SUDO_USER:+. sudo drops your PATH and JAVA_HOME, so run sudo JAVA_HOME=FOLDER $0}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
command -v "$java" > /dev/null || fail "cannot find $java; install Java 25 or newer, and put it on the PATH or in JAVA_HOME$dropped"
# Unlike -version, this option starts no JVM.
version=$("$java" -fullversion 2>&1 | sed -n 's/.*full version "\([0-9][^"]*\)".*/\1/p')
major=${version%%[!0-9]*}
[ "${major:-25}" -ge 25 ] || fail "$java is version $version, but Parley needs Java 25 or newer; set JAVA_HOME$dropped"
