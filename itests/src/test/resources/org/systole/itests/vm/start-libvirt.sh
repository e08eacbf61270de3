#!/bin/bash
# start-libvirt.sh: gives a test node what the guide to virtual machines requires, with eth1 as the port of br0.
# /etc/ssh/guests is the SSH key of all nodes.
set -eu
mkdir -p /dev/net /dev/mapper /run/sshd /etc/libvirt /etc/ssh/ssh_config.d
mknod /dev/net/tun c 10 200
# QEMU locks the device file. Each node has its own, so as on a SAN no lock keeps a guest from running twice.
cp -aL /dev/disk/by-label/label0 /dev/mapper/vm1
ip link add br0 up type bridge
ip address flush dev eth1
ip link set eth1 master br0

printf '%s\n' 'IdentityFile /etc/ssh/guests' 'StrictHostKeyChecking no' 'UserKnownHostsFile /dev/null' 'LogLevel ERROR' \
    > /etc/ssh/ssh_config.d/guests.conf
/usr/sbin/sshd -f /dev/null -h /etc/ssh/guests -o AuthorizedKeysFile=/etc/ssh/guests.pub -o StrictModes=no

getent passwd libvirt-qemu || useradd --system --user-group libvirt-qemu
cat > /etc/libvirt/libvirtd.conf << END
host_uuid = "$(cat /proc/sys/kernel/random/uuid)"
auth_unix_rw = "none"
log_outputs = "3:file:/var/log/libvirtd.log"
END
cat > /etc/libvirt/qemu.conf << END
user = "root"
group = "root"
security_driver = "none"
remember_owner = 0
cgroup_controllers = []
namespaces = []
stdio_handler = "file"
END
libvirtd --daemon < /dev/null > /dev/null 2>&1
# The first request waits until libvirt has examined the emulators.
virsh --connect qemu:///system domcapabilities --virttype qemu --arch x86_64 > /dev/null
