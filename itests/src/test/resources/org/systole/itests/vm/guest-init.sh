#!/bin/busybox sh
# shellcheck shell=dash
# Process 1 of the test guest. It responds to each line on TCP port 7 with its boot ID, and increments a counter in
# sector 0 of its disk. If the counter is not what it wrote last, another instance is running; it reports that in sector 1.
/bin/busybox --install -s /bin
export PATH=/bin
mount -t proc proc /proc
mount -t devtmpfs dev /dev
while read -r module; do insmod "$module"; done < /modules/order

for button in /dev/input/event*; do
    (dd if="$button" of=/dev/null bs=24 count=1 && poweroff -f) &
done

ip address add "${address:?is missing on the command line of the kernel}" dev eth0
ip link set eth0 up
boot=$(cat /proc/sys/kernel/random/boot_id)
nc -ll -p 7 -e sh -c "while read -r _; do echo $boot; done" &

read_counter() { dd if=/dev/vda bs=512 count=1 iflag=direct status=none; }
write_sector() { printf '%-511s\n' "$2" | dd of=/dev/vda bs=512 seek="$1" iflag=fullblock oflag=direct status=none; }

written=
while true; do
    read -r count writer << END
$(read_counter)
END
    if [ -n "$written" ] && [ "$count $writer" != "$written" ]; then
        write_sector 1 "wrote $written, but read $count $writer"
    fi
    written="$((count + 1)) $boot"
    write_sector 0 "$written"
    sleep 0.1
done
