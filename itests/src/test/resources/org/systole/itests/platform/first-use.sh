#!/bin/bash
# Uses each way in which Systole starts a JVM. Needs its own network and PID namespaces, and the commands on the PATH.
# Usage: first-use.sh EMPTY_DIRECTORY
set -eu
cd "$1"
export SYSTOLE_BASE=$PWD/base
trap 'cat node.log' EXIT
touch node.log

# Runs a command until it succeeds, while the node lives.
await() {
    until "$@" > /dev/null 2>&1; do
        kill -0 "$node"
        sleep 0.2
    done
}
has_address() { ip address show service | grep 'inet 192.0.2.7/'; }
is_online() { crm_mon -1 | grep 'Online: \[ n1'; }

# Prints the response to an HTTP request; the first line of standard input is an additional header.
request() {
    exec 3<> "/dev/tcp/127.0.0.1/$1"
    printf 'GET %s HTTP/1.0\r\nHost: 127.0.0.1\r\n%s\r\n\r\n' "$2" "$(cat)" >&3
    cat <&3
}

ip link set lo up
ip link add service up type veth peer name peer
ip link set peer up
systole archive
echo 0123456789abcdef0123456789abcdef01234567 | systole configure "$SYSTOLE_BASE" --unicast - n1=127.0.0.1
systole node --node n1 > node.log 2>&1 &
node=$!
await is_online
crm_attribute -n stonith-enabled -v false
systole resource create address ocf:heartbeat:IPaddr2 ip=192.0.2.7 cidr_netmask=24 nic=service
await has_address

await grep 'Serving metrics' node.log
await grep 'Jolokia is listening' node.log
echo 'Accept: */*' | request 9664 /metrics | grep -m 1 '^systole_'
{ printf 'Authorization: Basic '; printf 'admin:%s' "$(cat base/var/admin.password)" | base64 -w 0; } |
    request 8778 /jolokia/read/java.lang:type=Runtime/SpecVersion
echo

cibadmin -Q > cib.xml
crm_verify -x cib.xml
crm_simulate -x cib.xml -S
systole agent list
systole fence-device apc metadata
systole join --help
systole migrate --help

kill "$node"
wait "$node"
if has_address; then
    echo "The address is still there after the shutdown."
    exit 1
fi
