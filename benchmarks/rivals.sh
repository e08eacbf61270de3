# Sourced by the benchmarks that run Systole beside Pacemaker: beside NAME [WORD...] runs benchmarks/NAME.py.
#   CLUSTERS=systole       one of the two alone
#   DISTRIBUTION=DIR       another Systole than the one built here
#   LOGS=DIR               keeps the nodes' logs
. .ci/setup

beside() {
    local name=$1 directory
    shift
    setup "$name" /usr/lib/ocf/resource.d/heartbeat/Dummy=resource-agents /usr/sbin/corosync=corosync \
        /usr/sbin/pacemakerd=pacemaker /usr/sbin/cibadmin=pacemaker-cli-utils /usr/sbin/fence_dummy=fence-agents
    . .ci/fresh-build
    ensure_built || exit 1
    home=$(ls -d "$PWD"/distribution/target/systole-*/bin)
    home=${DISTRIBUTION:-${home%/bin}}
    for directory in "$PWD" "$home" ${BASELINE:+"$BASELINE"}; do
        case $(realpath -m -- "$directory")/ in
        /run/* | /dev/shm/* | /var/log/* | /var/tmp/*)
            echo "$name: the nodes cannot see $directory, because each has its own /run, /dev/shm, /var/log and" \
                "/var/tmp; move it to another directory" >&2
            exit 64
            ;;
        esac
    done
    [ -e "$home/lib/node.jsa" ] || "$home/bin/systole" archive || exit 1
    disk=$(mktemp -d "$PWD/distribution/target/disks.XXXXXX") || exit 1
    trap 'rm -rf "$disk"' EXIT
    export home disk
    # Everything in it ends with its first process.
    unshare -n -m -p -f --kill-child --mount-proc python3 -BIS "benchmarks/$name.py" "$@"
}
