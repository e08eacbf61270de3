#!/bin/sh
# Turns a test bed node into a machine with Debian's Pacemaker and OpenSSH. Only systemd is replaced by a script.
set -eu
mkdir -p /run/usr/new /run/usr/work /run/sshd /var/lib/units /var/lib/corosync /var/lib/dpkg/info /var/lib/dpkg/updates
mount -t overlay overlay -o lowerdir=/usr/sbin,upperdir=/run/usr/new,workdir=/run/usr/work /usr/sbin
touch /var/lib/dpkg/status /var/lib/dpkg/diversions
for directory in /run/crm /var/log/pacemaker /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/cores; do
    install -d -o hacluster -g haclient -m 750 "$directory"
done
install -o hacluster -g haclient -m 600 /var/tmp/cib.xml /var/lib/pacemaker/cib/cib.xml
printf on > /var/tmp/power

cat > /usr/sbin/systemctl <<'END'
#!/bin/bash
while [[ $1 = -* ]]; do shift; done
action=$1
shift
cd /var/lib/units || exit
is_active() { [ -s "$unit.pid" ] && kill -0 "$(< "$unit.pid")" 2> /dev/null; }
for unit; do
    case $unit in
    corosync) program="corosync -f" ;;
    pacemaker) program="env PCMK_logfacility=none pacemakerd" ;;
    systole) program="/opt/systole/bin/systole node" ;;
    -*) continue ;;
    *) exit 1 ;;
    esac
    case $action in
    cat) ;;
    show) printf 'LoadState=loaded\nActiveState=%s\n' "$(is_active && echo active || echo inactive)" ;;
    enable | mask) touch "$unit.$action" ;;
    disable) rm -f "$unit.enable" ;;
    unmask) rm -f "$unit.mask" ;;
    is-enabled) [ -e "$unit.enable" ] || exit ;;
    start)
        [ ! -e "$unit.mask" ] || exit
        is_active && continue
        setsid $program >> "/var/log/$unit-console.log" 2>&1 < /dev/null &
        echo $! > "$unit.pid"
        while [ "$unit" = corosync ] && is_active && ! corosync-cfgtool -s &> /dev/null; do sleep 0.1; done
        ;;
    stop)
        is_active && kill "$(< "$unit.pid")"
        while [ "$unit" = corosync ] && is_active; do sleep 0.1; done
        ;;
    *) exit 1 ;;
    esac
done
exit 0
END

# Kills the migration instead of running the command that matches /run/interrupt.
cat > /usr/sbin/ssh <<'END'
#!/bin/sh
if [ -s /run/interrupt ] && printf %s "$*" | tr '\n' ' ' | grep -qEf /run/interrupt; then
    rm /run/interrupt
    exec kill -9 "$(cat /run/migration.pid)"
fi
exec /usr/bin/ssh -F none -q -i /var/tmp/key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
    -o ControlMaster=auto -o ControlPath=/run/ssh-%h -o ControlPersist=600 "$@"
END
chmod +x /usr/sbin/systemctl /usr/sbin/ssh

chmod 600 /var/tmp/key
ssh-keygen -yf /var/tmp/key > /var/tmp/key.pub
sed -i 's/^root:[^:]*:/root:*:/' /etc/shadow
sed -i 's|^root:.*|root:x:0:0::/var/tmp:/bin/sh|' /etc/passwd
/usr/sbin/sshd -f /dev/null -h /var/tmp/key -o AuthorizedKeysFile=/var/tmp/key.pub -o StrictModes=no -o "SetEnv=JAVA_HOME=$1"

cat > /etc/nginx/nginx.conf <<'END'
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events {}
http { access_log off; server { listen 80; root /var/www; } }
END
mkdir -p /var/log/crmsh /var/log/nginx /var/lib/nginx /var/www
ln -s /opt/systole/bin/systole /usr/sbin/systole
