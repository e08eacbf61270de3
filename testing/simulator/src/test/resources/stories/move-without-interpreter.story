# A move to a node that cannot execute the agent was retried until its timeout.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure property set start-failure-is-fatal=false
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: remove-interpreter node3 web
idle: root@node1$ systole move web node3
