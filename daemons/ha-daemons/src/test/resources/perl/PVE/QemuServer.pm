package PVE::QemuServer;
use strict;
use PVE::StandIn;
use PVE::QemuServer::Monitor;

# Starts QEMU as a descendant of the caller, without regard to HA, quorum or the lock.
sub launch {
    my ($id, @options) = @_;
    my $run = $PVE::StandIn::RUN;
    my $config = PVE::StandIn::config('VM', $id);
    my @arguments = split ' ', $config->{args} // '';
    my @qemu = qw(qemu-system-x86_64 -nodefaults -display none);
    my @program = !$PVE::StandIn::ROOT ? (qw(systemd-run --quiet --collect --scope --slice=qemu), "--unit=$id", @qemu)
        : ($config->{tags} // '') eq 'real' ? @qemu : 'fake-guest';
    File::Path::make_path($run);
    system(@program, '-daemonize', '-pidfile', "$run/$id.pid", '-qmp', "unix:$run/$id.qmp,server=on,wait=off", @arguments, @options) == 0
        or die 'start failed: QEMU exited with code ' . ($? >> 8) . "\n";
}

sub vm_stop {
    my ($storage, $id, $skiplock, $nocheck) = @_;
    die "no storage configuration\n" if !$storage->{ids};
    PVE::StandIn::config('VM', $id) if !$nocheck;
    PVE::StandIn::check_lock('VM', $id) if !$skiplock;
    PVE::StandIn::kill_guest($id);
}
1;
