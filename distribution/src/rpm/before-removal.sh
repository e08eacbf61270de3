# 0 is a removal; an upgrade does not touch the node.
if [ "$1" = 0 ]; then
    /usr/share/systole/bin/systole clients --remove || :
    rm -f /usr/share/systole/lib/*.jsa*
    systemctl --no-reload disable --now systole.service > /dev/null 2>&1 || :
    systemctl --no-reload disable systole-witness@.service > /dev/null 2>&1 || :
    systemctl stop 'systole-witness@*.service' > /dev/null 2>&1 || :
    systemctl kill --kill-who=main systole-resources.service > /dev/null 2>&1 || :
fi
