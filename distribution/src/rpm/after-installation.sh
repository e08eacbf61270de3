# Does not start the node: its directory must be prepared first, see /usr/share/systole/README.md.
getent group haclient > /dev/null || groupadd --system haclient
systemd-tmpfiles --create systole.conf > /dev/null 2>&1 || :
systemctl daemon-reload > /dev/null 2>&1 || :
