#!/bin/sh
# A site's fence plug-in with the parameters of the example of 2006. Its device is the test.
cd /var/tmp || exit 1
case $1 in
    gethosts | status) cat "${fs_conf_dir:?}/${fs_name:?}.hosts" ;;
    reset) printf 'action=reboot\nplug=plug-%s\n' "$2" | /var/tmp/fence_relay ;;
    *) exit 1 ;;
esac
