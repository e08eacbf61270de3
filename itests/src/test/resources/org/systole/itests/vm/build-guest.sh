#!/bin/bash
# build-guest.sh DIRECTORY: writes vmlinuz and initrd.img of a guest that consists of BusyBox and guest-init.sh.
# The first call downloads Debian's cloud kernel into ~/.cache/systole.
set -euo pipefail
out=$1
cache=${XDG_CACHE_HOME:-$HOME/.cache}/systole/cloud-kernel
if [ ! -d "$cache" ]; then
    package=$(apt-cache depends linux-image-cloud-amd64 | awk '$1 == "Depends:" { print $2 }')
    (cd "$out" && apt-get download "$package")
    mkdir -p "${cache%/*}"
    unpacked=$(mktemp -d "$cache.XXXXXX")
    dpkg-deb --extract "$out"/linux-image-*.deb "$unpacked"
    depmod -b "$unpacked" "$(ls "$unpacked/lib/modules")"
    mv -T "$unpacked" "$cache"
fi

root=$out/root
mkdir -p "$root"/{bin,dev,proc,modules}
cp "$(command -v busybox)" "$root/bin/"
install -m 755 "$(dirname "$0")/guest-init.sh" "$root/init"
modprobe -d "$cache" -S "$(ls "$cache/lib/modules")" --show-depends -a virtio_pci virtio_blk virtio_net button evdev |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' | while read -r module; do
    cp "$module" "$root/modules/"
    echo "/modules/${module##*/}" >> "$root/modules/order"
done
(cd "$root" && find . | busybox cpio -o -H newc) > "$out/initrd.img"
cp "$cache"/boot/vmlinuz-* "$out/vmlinuz"
