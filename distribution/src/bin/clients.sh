#!/bin/sh
# systole clients: see the text of --help below. Laying is repeatable, and --remove takes back whatever is there.
home=$(cd "${0%/*}/.." && pwd -P) || exit 70
base=${SYSTOLE_BASE:-/var/lib/systole}
names=/etc/corosync/corosync.conf
state=/var/lib/pacemaker
aside=.pacemaker
unit_file=/etc/systemd/system/pacemaker.service
unit_link=/etc/systemd/system/systole.service.wants/pacemaker.service
unit_marker="# Written by systole clients --pacemaker-unit"

case $1 in
"" | --remove | --pacemaker-unit) ;;
-h | --help)
    echo "usage: systole clients [--remove | --pacemaker-unit]
Lets crmsh, pcs and other programs written for Pacemaker work with this node. They call commands
such as /usr/sbin/crm_resource, and pcs reads the node names from $names. This command
replaces those paths with links to Systole's files. Existing files are renamed with the suffix $aside
and diverted with dpkg, so that package updates go to the renamed files. --remove restores everything.
--pacemaker-unit also makes pacemaker.service active while Systole runs, which crmsh 5 checks."
    exit 0
    ;;
*)
    echo "systole clients: unexpected argument '$1'; the only options are --remove and --pacemaker-unit" >&2
    exit 64
    ;;
esac
if [ "$(id -u)" != 0 ]; then
    echo "systole clients: only root may change /usr/sbin and /etc; run it with sudo" >&2
    exit 77
fi

# Where each of ours is, and where the clients look for it.
links() {
    for command in "$home"/bin/*; do
        [ "${command##*/}" = systole ] || echo "$command /usr/sbin/${command##*/}"
    done
    echo "$base/${names##*/} $names"
    echo "$base/var/cib.xml $state/cib/cib.xml"
    echo "$base/var/plans $state/pengine"
    echo "$base/var/plans/pacemaker.log /var/log/pacemaker/pacemaker.log"
    # The log that corosync.conf names. "crm report" of crmsh 4 fails if it has the same name as Pacemaker's.
    echo "$base/var/plans/pacemaker.log /var/log/pacemaker/cluster.log"
}

failed() {
    echo "systole clients: $1; 'systole clients --remove' undoes the changes" >&2
    exit 73
}

# Keeps what is at a place beside it, now and whenever a package brings it anew.
put_aside() {
    if [ -d "$1" ]; then # no package minds that
        mv -n "$1" "$1$aside"
    elif command -v dpkg-divert >/dev/null; then
        dpkg-divert --quiet --local --rename --divert "$1$aside" --add "$1"
    elif [ -e "$1" ]; then
        mv -n "$1" "$1$aside"
    fi
}

put_back() {
    if [ -d "$1$aside" ]; then
        mv -n "$1$aside" "$1"
    elif command -v dpkg-divert >/dev/null; then
        [ "$(dpkg-divert --truename "$1")" != "$1$aside" ] || dpkg-divert --quiet --local --rename --remove "$1"
    elif [ -e "$1$aside" ]; then
        mv -n "$1$aside" "$1"
    fi
}

has_unit() {
    grep -qsxF "$unit_marker" $unit_file
}

# Not an alias of systole.service: a package script that stops Pacemaker must not stop the node.
install_unit() {
    if ! has_unit && [ -e $unit_file ]; then
        mv $unit_file $unit_file$aside || return
    fi
    mkdir -p "${unit_link%/*}" && ln -sf $unit_file $unit_link || return
    cat >$unit_file <<END || return
$unit_marker
[Unit]
Description=Tells Pacemaker's clients that Systole is running
Requisite=systole.service
PartOf=systole.service
After=systole.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
END
    systemctl daemon-reload && { ! systemctl --quiet is-active systole || systemctl start pacemaker; }
}

remove_unit() {
    systemctl stop pacemaker
    rm -f $unit_file $unit_link || return
    [ ! -e $unit_file$aside ] || mv $unit_file$aside $unit_file || return
    systemctl daemon-reload || : # systemd may not be running
}

if [ "$1" = --pacemaker-unit ]; then
    if ! has_unit && systemctl --quiet is-active pacemaker; then
        echo "systole clients: Pacemaker is running; stop it before you replace its unit" >&2
        exit 1
    fi
    install_unit || failed "failed to install $unit_file"
fi

if [ "$1" = --remove ]; then
    ! has_unit || remove_unit || exit 73
    links | while read -r ours place; do
        if [ "$(readlink "$place")" = "$ours" ]; then
            rm "$place" || exit 1
        fi
        put_back "$place" || exit 1
    done || exit 73
    # Empty directories that only held the links; those of an installed Pacemaker or Corosync stay.
    if [ ! -e /usr/sbin/pacemakerd ] && [ ! -e /usr/sbin/corosync ] && [ ! -e /usr/share/pacemaker ]; then
        rmdir "${names%/*}" $state/cib $state /var/log/pacemaker 2>/dev/null
    fi
    echo "Removed the links for Pacemaker clients and restored the original files."
    exit 0
fi

links | while read -r ours place; do
    if [ "$(readlink "$place")" != "$ours" ]; then
        mkdir -p "${place%/*}" && put_aside "$place" && ln -s "$ours" "$place" || exit 1
    fi
done || failed "failed to create some of the links"
mkdir -p -m 700 "$base/var/plans" # crm report does not begin without
echo "Programs written for Pacemaker, such as crmsh and pcs, work with the node at $base."
for unit in pacemaker corosync; do
    [ $unit = pacemaker ] && has_unit && continue
    if command -v systemctl >/dev/null && systemctl --quiet is-enabled $unit 2>/dev/null; then
        echo "$unit is enabled at boot, and a node does not start while Pacemaker is running; run: systemctl disable --now $unit" >&2
    fi
done
exit 0
