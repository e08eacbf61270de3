#!/bin/bash
# The OCF agent of the loopback demo's daemon.
directory=${SYSTOLE_BASE%/*}
pid_file=$SYSTOLE_BASE/run/daemon-$OCF_RESOURCE_INSTANCE.pid

running() {
    pid=$(cat "$pid_file" 2> /dev/null) && grep -qsxzF "$pid_file" "/proc/$pid/cmdline"
}

case $1 in
    meta-data)
        echo '<resource-agent name="Daemon"><shortdesc>A web server that responds with its node name</shortdesc>
            <parameters><parameter name="port" required="1"><content type="integer"/></parameter></parameters>
            <actions><action name="start" timeout="60s"/><action name="stop" timeout="20s"/>
            <action name="monitor" timeout="20s" interval="5s"/></actions></resource-agent>'
        ;;
    start)
        running && exit 0
        setsid "$directory/java" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
            -cp "$directory/classes" org.systole.testbed.loopback.DemoDaemon \
            "$SYSTOLE_NODE" "${OCF_RESKEY_port:?}" "$pid_file" "$directory" \
            < /dev/null >> "$SYSTOLE_BASE/daemon.log" 2>&1 &
        until running; do
            kill -0 $! || exit 1
            sleep 0.05
        done
        ;;
    stop)
        while running; do
            kill -KILL "$pid"
            sleep 0.05
        done
        rm -f "$pid_file"
        ;;
    monitor) running || exit 7 ;;
    *) exit 3 ;;
esac
