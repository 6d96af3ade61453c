# The live migration of Debian's QEMU between two test machines, in the order of Proxmox's task.
package PVE::StandInLiveMigration;
use strict;
use warnings;
use IO::Socket::UNIX;
use PVE::StandIn;
use PVE::QemuServer;

my $PORT = 60000;

# Runs on the target, which does not have the VM's file yet.
sub receive {
    my ($id, $source) = @_;
    local $PVE::StandIn::NODE = $source;
    PVE::QemuServer::launch($id, '-S', '-incoming', "tcp:0.0.0.0:$PORT");
}

sub resume {
    my ($id) = @_;
    PVE::QemuServer::Monitor::mon_cmd($id, 'cont');
    select(undef, undef, undef, 0.05) until -e PVE::StandIn::config_path('VM', $id);
    PVE::StandIn::set_lock('VM', $id);
}

sub on_target {
    my ($address, @call) = @_;
    my $function = shift @call;
    system(qw(ssh -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR), $address,
        "perl -MPVE::StandInLiveMigration -e 'PVE::StandInLiveMigration::$function(\@ARGV)' @call </dev/null") == 0
        or die "$function has failed on the target\n";
}

sub copy_memory {
    my ($id, $address) = @_;
    my $socket = IO::Socket::UNIX->new(Peer => "$PVE::StandIn::RUN/$id.qmp") or die "VM $id not running\n";
    print $socket qq({"execute": "qmp_capabilities"}\n{"execute": "migrate", "arguments": {"uri": "tcp:$address:$PORT"}}\n);
    while (1) {
        print $socket qq({"execute": "query-migrate"}\n);
        my $answer = <$socket> // die "QEMU has exited\n";
        return if $answer =~ /"status": "completed"/;
        die "QEMU says $answer" if $answer =~ /"status": "failed"|^\{"error"/;
        select(undef, undef, undef, 0.02);
    }
}

sub migrate {
    my ($id, $target) = @_;
    my ($address) = PVE::StandIn::slurp('/etc/pve/.members') =~ /"\Q$target\E": *\{[^}]*"ip": *"([^"]+)"/ or die "no such node\n";
    on_target($address, 'receive', $id, $PVE::StandIn::NODE);
    copy_memory($id, $address);
    rename(PVE::StandIn::config_path('VM', $id), PVE::StandIn::config_path('VM', $id, $target)) or die "failed to move config: $!\n";
    on_target($address, 'resume', $id);
    PVE::StandIn::kill_guest($id);
}
1;
