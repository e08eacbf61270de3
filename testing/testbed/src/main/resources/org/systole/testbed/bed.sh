#!/bin/bash
# Controls a running test bed, or runs a command on one of its nodes.
#   bed on NODE COMMAND...       run a command inside a node
#   bed cut NODE                 simulate a power failure: the node stops at once and sends nothing; its outlet stays on
#   bed boot NODE                switch a node on, without starting Systole
#   bed start NODE               start Systole on a node, switching it on first if needed
#   bed kill NODE                kill -9 of the node's JVM; its resources keep running
#   bed pause NODE | resume NODE freeze all processes of a node, or resume them
#   bed unplug NODE | plug NODE  disconnect or reconnect the cable of the cluster network
#   bed detach NODE | attach NODE  drop its frames silently (the link stays up), or forward them again
#   bed detach2 NODE             the same on its second network, which connects the power strip
#   bed power off N | on N       switch outlet N; the power strip's hook calls this
#   bed state                    show whether each node is on or off
set -u
directory=$(dirname "$(readlink -f "$0")")
case "${1:-}" in
    on)
        node=${2:?specify a node}
        shift 2
        pid=$(cat "$directory/$node/pid1" 2> /dev/null) || { echo "$node is switched off" >&2; exit 1; }
        exec nsenter -t "$pid" -m -u -i -n -p -- /usr/bin/env -i \
            PATH=/opt/systole/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
            LC_ALL=C.UTF-8 HOME=/root TERM="${TERM:-dumb}" JAVA_HOME="$(cat "$directory/java.home")" "$@"
        ;;
    "" | -h | --help | help)
        sed -n '2,14s/^# \{0,1\}//p' "$0"
        exit 0
        ;;
esac
answer=$directory/answer.$$
mkfifo "$answer"
trap 'rm -f "$answer"' EXIT
exec 3<> "$answer"
echo "$answer $*" > "$directory/control"
read -r -u 3 -t 30 status text || { echo "the test bed did not respond within 30 s" >&2; exit 1; }
[ -z "$text" ] || printf '%b\n' "$text"
exit "$status"
