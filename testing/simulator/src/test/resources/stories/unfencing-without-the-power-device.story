# A failed request to switch a node on is continued with the devices that must unfence it.
seed 1
configure stonith create storage san pcmk_host_check=none meta provides=unfencing ;; stonith create power simulated pcmk_host_check=none ;; stonith level add 1 node2 power storage
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole fence off node2
idle: break-device power ignores
idle: root@node1$ systole fence on node2 --rebooted --no-wait
idle: switch-on node2
