package PVE::API2::Qemu;
use strict;
use PVE::QemuServer;
use PVE::StandInMigration;

sub vm_start {
    my $id = PVE::StandIn::called("$_[0] vm_start", $_[1]);
    return PVE::StandIn::task('qmstart', $id, sub {
        my $exists = PVE::StandIn::pid_of($id);
        my $lock = PVE::StandIn::config('VM', $id)->{lock} // '';
        return PVE::QemuServer::Monitor::mon_cmd($id, 'cont') if $exists && $lock eq 'backup';
        PVE::StandIn::check_lock('VM', $id, 'suspended');
        die "VM $id already running\n" if $exists;
        PVE::QemuServer::launch($id);
    });
}
sub vm_stop { PVE::StandIn::stop_task('qmstop', 'VM', PVE::StandIn::called("$_[0] vm_stop", $_[1])) }
sub vm_shutdown { PVE::StandIn::stop_task('qmshutdown', 'VM', PVE::StandIn::called("$_[0] vm_shutdown", $_[1])) }
sub migrate_vm { PVE::StandInMigration::task('qmigrate', 'VM', PVE::StandInMigration::called(@_), $_[1]{target}) }
1;
