package PVE::API2::LXC::Status;
use strict;
use PVE::StandIn;

sub vm_start {
    my $id = PVE::StandIn::called("$_[0] vm_start", $_[1]);
    return PVE::StandIn::task('vzstart', $id, sub {
        PVE::StandIn::check_lock('CT', $id);
        File::Path::make_path($PVE::StandIn::RUN);
        system('fake-guest', '-container', $id, '-pidfile', "$PVE::StandIn::RUN/$id.pid") == 0 or die "startup for container '$id' failed\n";
    });
}
sub vm_stop { PVE::StandIn::stop_task('vzstop', 'CT', PVE::StandIn::called("$_[0] vm_stop", $_[1])) }
sub vm_shutdown {
    my ($id, $timeout) = (PVE::StandIn::called("$_[0] vm_shutdown", $_[1]), $_[1]{timeout});
    return PVE::StandIn::stop_task('vzshutdown', 'CT', $id) if (PVE::StandIn::config('CT', $id)->{tags} // '') ne 'deaf';
    return PVE::StandIn::task('vzshutdown', $id, sub { sleep $timeout; die "container did not stop\n" });
}
1;
