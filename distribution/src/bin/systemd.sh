#!/bin/sh
# Sourced by java.sh before it starts a node under systemd: keeps the unit's settings from the programs that it starts.

# A daemon that inherited the socket would report its own state as the node's.
export SYSTOLE_NOTIFY_SOCKET="$NOTIFY_SOCKET"
unset NOTIFY_SOCKET

# The JVM raises its soft limit to the hard one.
SYSTOLE_RESOURCE_NOFILE=$(sed -n 's/^Max open files *\([0-9]*\).*/\1/p' /proc/self/limits)
export SYSTOLE_RESOURCE_NOFILE

# The unit only holds a control group, which systemd would remove without a process in it.
resources='systole-resources.service'
if [ -w /sys/fs/cgroup/cgroup.procs ]; then
    systemctl start "$resources" 2>/dev/null ||
        systemd-run --quiet --unit="$resources" --description='Programs started by Systole' -p Before=systole.service \
            -p Delegate=yes -p KillMode=process -p OOMPolicy=continue -p TasksMax=infinity sleep infinity
    group=$(systemctl show --property=ControlGroup --value "$resources")
    if [ -n "$group" ]; then
        export SYSTOLE_RESOURCE_CGROUP="/sys/fs/cgroup$group"
    else
        echo "systole: cannot start $resources; resources will run in the node's control group" >&2
    fi
fi
