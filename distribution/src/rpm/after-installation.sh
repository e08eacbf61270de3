# Does not start the node: its directory must be prepared first, see /usr/share/systole/README.md.
getent group haclient > /dev/null || groupadd --system haclient
systemd-tmpfiles --create systole.conf > /dev/null 2>&1 || :
systemctl daemon-reload > /dev/null 2>&1 || :
# A pair that has lost a node needs its witness, so the operator chooses the time.
if systemctl --quiet is-active 'systole-witness@*.service' 2> /dev/null; then
    echo "Running witnesses keep their version until you run: systemctl try-restart 'systole-witness@*'"
fi
# Without it, commands only start more slowly.
timeout 60 nice /usr/share/systole/bin/systole archive --commands > /dev/null 2>&1 || :
