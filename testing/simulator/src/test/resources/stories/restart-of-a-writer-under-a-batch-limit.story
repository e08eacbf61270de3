# In the forecast, the starts of ping took all slots, so it neither stopped web nor said that this is not known.
seed 1
setup voters 2
setup slow-agents node1 stop
configure stonith create power simulated pcmk_host_check=none
configure property set batch-limit=2
configure resource create ping ocf:sim:Ping op monitor interval=4s meta priority=1 clone
configure resource create web ocf:sim:Service op monitor interval=4s clone
configure constraint location web-clone rule score=-INFINITY not_defined pingd or pingd lt 1
idle: root@node1$ systole resource restart ping
