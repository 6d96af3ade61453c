package PVE::QemuServer::Monitor;
use strict;
use IO::Socket::UNIX;
use PVE::StandIn;

sub mon_cmd {
    my ($id, $command) = @_;
    my $socket = IO::Socket::UNIX->new(Peer => "$PVE::StandIn::RUN/$id.qmp") or die "VM $id not running\n";
    my $answer;
    for my $each ('qmp_capabilities', $command) {
        print $socket qq({"execute": "$each"}\n);
        do { $answer = <$socket> // die "VM $id qmp command '$each' failed\n" } until $answer =~ /^\{"(return|error)"/;
    }
    if ($command eq 'query-blockstats') {
        require JSON::PP;
        return JSON::PP::decode_json($answer)->{return};
    }
    return { $answer =~ /"(status)": "([^"]*)"/ };
}
1;
