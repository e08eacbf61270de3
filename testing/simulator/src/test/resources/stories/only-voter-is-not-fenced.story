# A request to fence the only voter is refused. It would stay unclean indefinitely.
seed 1000072
setup voters 1
setup workers 1
configure stonith create power simulated pcmk_host_check=none pcmk_delay_max=10s meta migration-threshold=3
idle: root@node6$ stonith_admin --reboot node1 --no-wait
