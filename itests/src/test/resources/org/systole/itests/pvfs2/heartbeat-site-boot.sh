#!/bin/sh
# Gives this boot of a node what a Heartbeat site has: syslog, a fence plug-in and an alarm program.
set -eu
for directory in /usr/bin /usr/lib; do
    mkdir -p "/run$directory/upper" "/run$directory/work"
    mount -t overlay overlay -o "lowerdir=$directory,upperdir=/run$directory/upper,workdir=/run$directory/work" "$directory"
done
install -D /var/tmp/site-fence-plugin.sh /usr/lib/stonith/plugins/external/pvfs2-stonith-plugin
printf '#!/bin/sh\necho "$*" >> /var/log/alarms\n' > /usr/bin/fs-instance-alarm.pl
chmod 755 /usr/bin/fs-instance-alarm.pl
touch /var/log/alarms /var/log/syslog
/usr/bin/python3 -IS -c '
import os, socket
log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
log.bind("/dev/log")
if os.fork() == 0:
    while True:
        os.write(1, log.recv(8192) + b"\n")
' < /dev/null >> /var/log/syslog 2>&1
