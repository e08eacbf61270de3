#!/bin/sh
# Chooses the Java runtime. Sourced by java.sh, and included in the Debian package's preinst.
oldest_java=25
# shellcheck disable=SC2034 # for the scripts that use this one
java_missing="Java $oldest_java or later was not found in JAVA_HOME, on the PATH or in /usr/lib/jvm; install it\
 (Debian 13: apt-get install openjdk-25-jre-headless; RHEL: dnf install java-25-openjdk-headless;\
 elsewhere: unpack a runtime into /usr/lib/jvm), or set JAVA_HOME, for the node in /etc/default/systole"

# Succeeds if the program $1 is a suitable Java, and sets $version. Reading the runtime's release file avoids starting
# a JVM; only a wrapper script, or a runtime without that file, is asked.
is_suitable_java() {
    [ -f "$1" ] && [ -x "$1" ] || return 1
    program=$1
    [ ! -L "$program" ] || program=$(readlink -f "$program")
    version=
    if [ -r "${program%/bin/java}/release" ]; then
        while IFS='="' read -r key _ value _; do
            [ "$key" != JAVA_VERSION ] || { version=$value && break; }
        done <"${program%/bin/java}/release"
    fi
    [ -n "$version" ] || version=$("$1" -version 2>&1 </dev/null | sed -n 's/^[a-z]* version "\([0-9]*\).*/\1/p')
    version=${version%%[!0-9]*}
    [ "${version:-0}" -ge $oldest_java ]
}

# Sets $java, or fails. The system's default may be an older Java. Of the others, the oldest suitable one is used, so
# that installing a newer one for another program changes nothing here.
find_java() {
    java=$JAVA_HOME/bin/java
    [ -n "$JAVA_HOME" ] && is_suitable_java "$java" && return
    java=$(command -v java) && is_suitable_java "$java" && return
    java=
    for candidate in /usr/lib/jvm/*/bin/java /usr/lib64/jvm/*/bin/java; do
        if is_suitable_java "$candidate" && { [ -z "$java" ] || [ "$version" -lt "$chosen_version" ]; }; then
            java=$candidate chosen_version=$version
        fi
    done
    [ -n "$java" ]
}
