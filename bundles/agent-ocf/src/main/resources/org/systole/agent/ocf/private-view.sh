#!/bin/sh
# Builds a copy-on-write view of the file system and runs an agent in it. PrivateView starts this script as the first
# process of new mount and PID namespaces, with the view's fstab on standard input.
# Usage: private-view.sh SCRATCH AGENT ACTION OVERLAID_MOUNT_POINT...
set -euf
scratch=$1 agent=$2 action=$3
shift 3

create_layers() {
    for point; do
        set -- "$@" "layers$point/.systole-upper" "layers$point/.systole-work"
        shift
    done
    (umask 022 && mkdir -p view "$@")
}

mount -n -t tmpfs -o size=256m,mode=700 systole-scratch "$scratch"
cd "$scratch"
cat > fstab
create_layers "$@"
# The root directory of an overlay has the owner and mode of its upper directory.
stat -c '%a %u:%g %n' "$@" 2> /dev/null | while read -r mode owner point; do
    [ "$owner" = 0:0 ] || chown "$owner" "layers$point/.systole-upper"
    [ "$mode" = 755 ] || chmod "$mode" "layers$point/.systole-upper"
done

# Single lines may fail. What counts is that the root is an overlay, and that no other kind of mount is writable.
mount -n -c -i -a --fstab fstab 2> errors || true
overlaid=
while read -r _ _ _ _ point options rest; do
    case $point/ in "$scratch"/view/*) ;; *) continue ;; esac
    case $options:$rest in
    *'- overlay systole-view '*) [ "$point" != "$scratch/view" ] || overlaid=yes ;;
    ro[,:]*) ;;
    *) echo "cannot make ${point#"$scratch"/view} read-only" >&2 && exit 1 ;;
    esac
done < /proc/self/mountinfo
if [ -z "$overlaid" ] || [ ! -e view/proc/self ]; then
    echo "cannot mount an overlay of / with its /proc: $(head -n 1 errors)" >&2
    exit 1
fi

if [ -n "${OCF_TRACE_FILE:-}" ]; then
    exec 8>> "$OCF_TRACE_FILE"
    OCF_TRACE_FILE=/proc/self/fd/8
fi
# The first process ignores signals, so the agent is its child. All processes of the namespace end with this one.
exec chroot view /bin/sh -c 'echo systole-view-ready; "$@"; exit $?' sh "$agent" "$action"
