#!/bin/bash
# Runs a program that must not outlive the bed: kills it when its standard input, a pipe of the bed's process, ends.
# Ctrl-C and a closed terminal reach everybody at once; whoever obeyed here would leave the program behind.
trap '' INT HUP
"$@" < /dev/null &
program=$!
while read -r _; do :; done
kill -9 "$program"
