# Waits for what the kernel tells and Java cannot hear; see KernelEvents.java. Reads ids of processes, one a line, and
# writes each back when that process has ended or cannot be watched. Writes an empty line at first, and when a device, an
# address or a mount has changed. Ends with its input. Numbers are Linux's.
use strict;
use POSIX ();
$0 = 'kernel-events';
$| = 1;
my ($PIDFD_OPEN, $NETLINK, $RAW, $LINKS_AND_ADDRESSES) = (434, 16, 3, 0x111);
my ($readable, $unusual, $input, %pids) = ('', '', '');

vec($readable, 0, 1) = 1;
my $hears = socket(ROUTE, $NETLINK, $RAW, 0) && bind ROUTE, pack 'SSLL', $NETLINK, 0, 0, $LINKS_AND_ADDRESSES;
vec($readable, fileno ROUTE, 1) = 1 if $hears;
vec($unusual, fileno MOUNTS, 1) = 1 if open MOUNTS, '<', '/proc/self/mounts';
print "\n";

while (1) {
    select(my $ready = $readable, undef, my $mounted = $unusual, undef) > 0 or $! == POSIX::EINTR ? next : exit 1;
    for my $descriptor (grep { vec $ready, $_, 1 } keys %pids) {
        print delete $pids{$descriptor}, "\n";
        vec($readable, $descriptor, 1) = 0;
        POSIX::close($descriptor);
    }
    if ($hears && vec $ready, fileno ROUTE, 1) {
        sysread ROUTE, my $what, 1 << 16;
        print "\n";
    }
    print "\n" if $mounted =~ /[^\0]/;
    next if !vec $ready, 0, 1;
    sysread STDIN, $input, 1 << 16, length $input or exit;
    while ($input =~ s/\A(\d+)\n//) {
        my $pid = $1 + 0;
        my $descriptor = syscall $PIDFD_OPEN, $pid, 0;
        if ($descriptor < 0) {
            print "$pid\n";
        } else {
            $pids{$descriptor} = $pid;
            vec($readable, $descriptor, 1) = 1;
        }
    }
}
