#!/bin/bash
# Controls the loopback demo cluster.
#   demo on NODE COMMAND...   run a command against a node, such as: on node1 systole status
#   demo cut NODE             kill all processes of a node, as a power failure does
#   demo freeze NODE          suspend the Systole process of a node; its services keep running
#   demo start NODE           start a node that is off
set -u
directory=$(dirname "$(readlink -f "$0")")
export PATH=$directory/systole/bin:$PATH

# A machine consists of the processes that have inherited its marker.
processes() {
    grep -lsxzF "SYSTOLE_DEMO_MACHINE=$directory/$1" /proc/[0-9]*/environ | cut -d/ -f3
}

power_off() {
    local pids deadline=$((SECONDS + 20))
    while mapfile -t pids < <(processes "$1") && [ ${#pids[@]} -gt 0 ]; do
        if [ $SECONDS -gt $deadline ]; then
            echo "demo: cannot kill the processes ${pids[*]} of $1" >&2
            return 1
        fi
        # Suspended first, so that the node cannot react to the end of its services.
        kill -STOP "${pids[@]}" 2> /dev/null
        kill -KILL "${pids[@]}" 2> /dev/null
        sleep 0.05
    done
    rm -f "$directory/$1"/run/*.pid
}

power_on() {
    local base=$directory/$1
    [ ! -e "$directory/closing" ] || return 1
    if [ -n "$(processes "$1")" ]; then
        echo "demo: $1 is on; to restart it, cut it first" >&2
        return 0
    fi
    # A fenced node rejoins only after a reboot, and must never reset the real machine.
    mkdir -p "$base/proc/sys/kernel/random" "$base/proc/1"
    cat /proc/sys/kernel/random/uuid > "$base/proc/sys/kernel/random/boot_id"
    cat /proc/self/stat > "$base/proc/1/stat"
    SYSTOLE_DEMO_MACHINE=$base SYSTOLE_NODE=$1 SYSTOLE_NICE=0 \
        SYSTOLE_JAVA_OPTS="${SYSTOLE_JAVA_OPTS:-} -Dsystole.simulated.proc=$base/proc" \
        setsid -f systole node --base "$base" --node "$1" < /dev/null >> "$base/console.log" 2>&1 9>&-
}

switch() {
    { flock 9 && "power_$1" "$2"; } 9> "$directory/$2/power.lock"
}

# Runs the power strip, and removes the cluster when standard input ends: when the demo exits for any reason.
supervise() {
    local base
    "$@" < /dev/null > "$directory/power-strip.log" 2>&1 &
    while read -r _; do :; done
    touch "$directory/closing"
    kill -KILL $!
    for base in "$directory"/node?; do
        switch off "${base##*/}"
    done
    rm -rf "$directory"
}

case ${1:-}:$# in
    on:[12]) ;;
    on:* | cut:2 | freeze:2 | start:2)
        if [[ $2 != node? || ! -d $directory/$2 ]]; then
            echo "demo: there is no node '$2'; use one of: $(cd "$directory" && echo node?)" >&2
            exit 64
        fi
        case $1 in
            on) SYSTOLE_BASE=$directory/$2 SYSTOLE_NODE=$2 exec "${@:3}" ;;
            cut) switch off "$2" ;;
            start) switch on "$2" ;;
            freeze)
                pid=$(processes "$2" | grep -xFf "$directory/$2/run/systole.pid" 2> /dev/null) ||
                    { echo "demo: Systole is not running on $2" >&2 && exit 1; }
                kill -STOP "$pid"
                ;;
        esac
        exit
        ;;
    outlet:3)
        switch "$2" "node$3"
        exit
        ;;
    supervise:*)
        supervise "${@:2}"
        exit
        ;;
esac
sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
[ "${1:-}" = --help ] || exit 64
