# Prints what corosync-quorumtool -s prints, as the daemon has formatted it (docs/reference/control-protocol.md).
#   quorum-report.pl CONTROL_SOCKET
# It exits with 200 plus the tool's status, which no failure of Perl does. With any other status it has printed nothing, and the launcher
# runs the real tool, which knows all other cases and their messages. It uses only modules of perl-base.
use strict;
use Socket qw(AF_UNIX SOCK_STREAM SOL_SOCKET SO_RCVTIMEO SO_SNDTIMEO pack_sockaddr_un);

# A daemon that hangs delays the real tool by no more than this, in microseconds. The timeout for sending also limits connect(2).
my $timeout = pack('l!l!', 0, 100_000);

$SIG{PIPE} = 'IGNORE';
socket(my $daemon, AF_UNIX, SOCK_STREAM, 0) or exit 1;
setsockopt($daemon, SOL_SOCKET, $_, $timeout) or exit 1 for SO_RCVTIMEO, SO_SNDTIMEO;
connect($daemon, pack_sockaddr_un($ARGV[0])) or exit 1;
syswrite($daemon, '{"op":"quorum-report","date":"' . localtime() . "\"}\n") or exit 1;

# A text with any other escape than that of a newline is left to the real tool.
my ($quorate, $text) = <$daemon> =~ /^\{"id":null,"status":"CS_OK","result":\{"quorate":(true|false),"text":"([^"]*)"\}\}\n/ or exit 1;
exit 1 if $text =~ /\\[^n]/;
binmode STDOUT;
print $text =~ s/\\n/\n/gr;
close STDOUT;
exit($quorate eq 'true' ? 200 : 202);
