# The migration of a guest. A running VM can move only between test machines.
# While ROOT/run/hold-migration exists, the task waits with its lock set. A tag in the guest's file makes the task fail:
#   unclean               after the guest has moved
#   cut-while-preparing   the quorum is lost: the VM runs on, and keeps its lock
#   cut-before-copy       the quorum is lost: the VM stops executing, and keeps its lock
#   cut-after-switch      the quorum is lost: the file has moved with its lock, and the source's QEMU is gone
package PVE::StandInMigration;
use strict;
use warnings;
use POSIX qw(strftime);
use PVE::StandIn;
use PVE::StandInLiveMigration;
use PVE::QemuServer::Monitor;

sub report { print strftime('%F %T ', localtime), @_ }

# The task's status is one of two fixed phrases. The cause is only in the lines above it.
sub abort {
    report("ERROR: migration aborted (duration 00:00:00): $_[0]");
    die "migration aborted\n";
}

sub fail {
    report("ERROR: $_") for @_, "migration finished with problems (duration 00:00:01)\n";
    die "migration problems\n";
}

sub is_shared {
    my ($storage) = @_;
    my ($type, $body) = PVE::StandIn::slurp("$PVE::StandIn::ROOT/etc/pve/storage.cfg") =~ /^(\w+): *\Q$storage\E *\n((?:[ \t].*\n?)*)/m
        or return 0;
    return $type =~ /^(nfs|cifs|cephfs|rbd|iscsi|iscsidirect|glusterfs)$/ || $body =~ /^\s+shared\s+1/m;
}

sub refuse_local_resources {
    my ($config) = @_;
    for my $key (sort keys %$config) {
        my $value = $config->{$key};
        if ($key =~ /^mp\d+$/ && $value =~ m{^(?:volume=)?(/[^,]*)} && $value !~ /(^|,)shared=1(,|$)/) {
            my $kind = $value =~ m{^(?:volume=)?/dev/} ? 'device' : 'bind';
            abort("cannot migrate local $kind mount point '$key'\n");
        }
        my ($volume, $storage) = $key =~ /^(?:ide|sata|scsi)\d+$/ ? $value =~ m{^(?:file=)?(([\w.-]+):iso/[^,]*)} : ();
        if ($volume && !is_shared($storage)) {
            report("can't migrate local disk '$volume': local cdrom image\n");
            report("ERROR: Problem found while scanning volumes - can't migrate VM - check log\n");
            report("aborting phase 1 - cleanup resources\n");
            abort("Problem found while scanning volumes - can't migrate VM - check log\n");
        }
    }
}

sub migrate {
    my ($type, $id, $target) = @_;
    my $config = PVE::StandIn::config($type, $id);
    my $tag = $config->{tags} // '';
    my ($here, $there) = map { PVE::StandIn::config_path($type, $id, $_) } undef, $target;
    my $no_quorum = "unable to open file '$here.tmp.$$' - Permission denied\n";
    report("starting migration of $type $id to node '$target'\n");
    refuse_local_resources($config);
    PVE::StandIn::set_lock($type, $id, 'migrate');
    select(undef, undef, undef, 0.05) while -e "$PVE::StandIn::ROOT/run/hold-migration";
    fail("online migrate failure - no quorum\n", "failed to clear migrate lock: $no_quorum") if $tag eq 'cut-while-preparing';
    if ($tag eq 'cut-before-copy') {
        PVE::QemuServer::Monitor::mon_cmd($id, 'migrate');
        fail($no_quorum);
    }
    if ($tag eq 'cut-after-switch') {
        rename($here, $there) or die "failed to move config to node '$target': $!\n";
        PVE::StandIn::kill_guest($id);
        fail("failed to clear migrate lock: ssh exited with 255\n");
    }
    if (!$PVE::StandIn::ROOT && PVE::StandIn::pid_of($id)) {
        return eval { PVE::StandInLiveMigration::migrate($id, $target); 1 } || fail("online migrate failure - $@");
    }
    # The task tries only once to remove its lock.
    eval { PVE::StandIn::set_lock($type, $id); 1 } or fail("failed to clear migrate lock: $@");
    fail("online migrate failure - the stand-in cannot copy memory\n") if PVE::StandIn::pid_of($id);
    rename($here, $there) or fail("failed to move config to node '$target': $!\n");
    fail("removing local copy of the volume failed\n") if $tag eq 'unclean';
    report("migration finished successfully (duration 00:00:01)\n");
}

# Verifies the parameters of migrate_vm, and records the call. While ROOT/run/proxmox-8 exists, it lacks the options of Proxmox VE 9.
sub called {
    my ($module, $parameters) = @_;
    my $is_vm = $module =~ /Qemu/;
    my @options = -e "$PVE::StandIn::ROOT/run/proxmox-8" ? () : ('skip-config-check', $is_vm ? 'with-conntrack-state' : ());
    my %known = map { $_ => 1 } qw(node vmid target online bwlimit), $is_vm ? qw(force with-local-disks) : (), @options;
    my @errors = map { "$_: property is not defined in schema and the schema does not allow additional properties\n" }
        grep { !$known{$_} } sort keys %$parameters;
    die "400 Parameter verification failed.\n", @errors if @errors;
    return PVE::StandIn::called("$module migrate_vm", $parameters);
}

# A lock is refused in the caller, and everything else in the task.
sub task {
    my ($task, $type, $id, $target) = @_;
    PVE::StandIn::check_lock($type, $id) if -e PVE::StandIn::config_path($type, $id);
    return PVE::StandIn::task($task, $id, sub { migrate($type, $id, $target) });
}
1;
