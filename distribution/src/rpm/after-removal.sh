# The node's directory, /var/lib/systole, with its keys and its Raft log, is kept.
systemctl daemon-reload > /dev/null 2>&1 || :
