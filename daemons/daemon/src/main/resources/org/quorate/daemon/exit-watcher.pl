# Sends the exit notice of a daemon that has exited (docs/internals/failure-detection.md#daemon-crash). ExitWatcher.java describes the file.
#
#   exit-watcher.pl wait FILE    waits for the daemon's exit; the daemon starts this itself
#   exit-watcher.pl now FILE     does nothing if the daemon is still running; for ExecStopPost= of systemd
#
# This is Perl because the process must be small while it waits and must send within milliseconds: ICMP errors soon take the links down, and
# corosync ignores a node without links. It uses only modules of perl-base, which every Debian system has. It never sees a key.
use strict;
use warnings;
use Errno;
use Fcntl qw(:flock);
use Socket;

# The pause before each round, in seconds. The first rounds may come before the kernel has closed the daemon's sockets; the later ones make up for loss.
my @PAUSES = (0, 0.001, 0.002, 0.005, 0.02, 0.05);

my ($mode, $path) = @ARGV;
die "usage: exit-watcher.pl wait|now FILE\n" unless @ARGV == 2 && $mode =~ /^(wait|now)$/;
$0 = 'quorate-watcher';

# A terminal and systemd signal all processes of the daemon. This one exits by itself, right after the daemon.
$SIG{$_} = 'IGNORE' for qw(HUP INT QUIT TERM ABRT USR2);

open(my $file, '+<', $path) or $!{ENOENT} ? exit : die "quorate-watcher: cannot open $path: $!\n";

# Getting this lock proves that the daemon has exited: it holds the lock for as long as the file has a notice.
flock($file, $mode eq 'wait' ? LOCK_EX : LOCK_EX | LOCK_NB) or $!{EWOULDBLOCK} ? exit : die "quorate-watcher: cannot lock $path: $!\n";

my @datagrams = map { /^(\w+) (\w+) (\w+)\n/ ? [pack('H*', $1), pack('H*', $2), pack('H*', $3)] : () } <$file>;
exit unless @datagrams;

my $problem = 'a running daemon is using the port';
my $sent;
for my $pause (@PAUSES) {
    select(undef, undef, undef, $pause);
    $sent = 1 if send_round();
}
truncate($file, 0) or die "quorate-watcher: cannot empty $path: $!\n";
die "quorate-watcher: the exit notice was not sent ($problem); the other nodes wait for their timeouts\n" unless $sent;

# Sends from the daemon's own addresses and ports, and returns whether anything was sent. If one of them is in use, a daemon of this node is
# running, the old one or its successor, and nothing is sent.
sub send_round {
    my %sockets;
    for my $local (map { $_->[0] } @datagrams) {
        next if exists $sockets{$local};
        my $socket;
        if (socket($socket, sockaddr_family($local), SOCK_DGRAM, 0) && bind($socket, $local)) {
            $sockets{$local} = $socket;
        } else {
            return 0 if $!{EADDRINUSE};
            ($problem, $sockets{$local}) = ("$!", undef);
        }
    }
    my $any = 0;
    for (@datagrams) {
        my ($local, $peer, $bytes) = @$_;
        next unless $sockets{$local};
        send($sockets{$local}, $bytes, MSG_DONTWAIT, $peer) ? ($any = 1) : ($problem = "$!");
    }
    return $any;
}
