# Calls the Perl interface of Proxmox VE for the HA manager (spec 75 §11). 'qm' and 'pct' would only call the manager back.
#   start   TYPE NODE ID
#   stop    TYPE NODE ID SECONDS          0 seconds means a hard stop
#   migrate TYPE NODE ID TARGET ONLINE OPTION...      an option is NAME=VALUE, and both are encoded as in the query of a URL
#   kill    TYPE NODE ID                  a hard stop that ignores the lock, and does not need the guest's file
#   state   ID...                         prints the id and QEMU's own status of each VM that answers
#   migration ID                          prints the status of QEMU's last migration, and then its own
#   activity ID                           prints QEMU's own status, and the number of operations that the VM's drives have completed
#   read    VOLUME...                     fails unless each volume or path can be read; it may hang instead
#   resume  ID                            lets a paused VM continue, and ignores the lock
#   notify  HOST                          reads the data of the template 'fencing' from standard input, as JSON
use strict;
use warnings;
use POSIX qw(WNOHANG);

$| = 1;

sub load {
    my ($module) = @_;
    (my $file = "$module.pm") =~ s{::}{/}g;
    eval { require $file } or do {
        die "the Perl module $module is not installed; vm: and ct: resources need Proxmox VE\n" if $@ =~ /^Can't locate \Q$file\E /;
        die $@;
    };
    return $module;
}

# The guests' code acts, instead of asking the manager, only in an environment of the type 'ha'.
sub enter_environment {
    my $environment = load('PVE::RPCEnvironment')->init('ha');
    $environment->init_request();
    $environment->set_user('root@pam');
    load('PVE::Cluster');
    PVE::Cluster::cfs_update();
}

# The start time tells the task from a later process with the same pid.
sub task_runs {
    my ($pid, $started) = @_;
    waitpid($pid, WNOHANG);
    open(my $file, '<', "/proc/$pid/stat") or return 0;
    my $line = <$file> // return 0;
    my @fields = split ' ', $line =~ s/.*\) //sr;
    return $fields[0] ne 'Z' && $fields[19] == $started;
}

# A task reports its failure only in its log. The manager reads the cause there, by the id that precedes the status.
sub await_task {
    my ($upid) = @_;
    my ($pid, $started) = ($upid // '') =~ /^UPID:[^:]+:([0-9A-Fa-f]+):([0-9A-Fa-f]+):/
        or die "Proxmox VE returned no task id, but '" . ($upid // '') . "'\n";
    for (my $tenths = 1; task_runs(hex $pid, hex $started); $tenths++) {
        print "Task '$upid' still active, waiting\n" if $tenths % 50 == 0;
        select(undef, undef, undef, 0.1);
    }
    load('PVE::Tools');
    my $status = PVE::Tools::upid_read_status($upid) =~ s/^TASK (ERROR: )?//r;
    die "$upid $status\n" if $status !~ /^(OK|WARNINGS: \d+)$/;
}

sub set_attribute {
    my ($name, $value) = @_;
    my $file;
    open($file, '>', "/proc/self/$name") && syswrite($file, $value) or warn "cannot reset $name - $!\n";
}

# QEMU is a descendant of this process, and must get the defaults of a service instead of what the manager's unit and the JVM have set.
# The JVM raises the soft limit of open files, widens the core dump filter and blocks signals.
sub reset_process {
    set_attribute('oom_score_adj', '0');
    set_attribute('coredump_filter', '0x33');
    setpriority(0, 0, 0) or warn "cannot reset the priority - $!\n";
    POSIX::sigprocmask(POSIX::SIG_SETMASK(), POSIX::SigSet->new) or warn "cannot unblock the signals - $!\n";
    umask 022;
    for my $command ([qw(prlimit --nofile=1024: --pid)], [qw(chrt --other --pid 0)], [qw(ionice --class 0 --pid)]) {
        system(@$command, $$) == 0 or warn "'@$command $$' has failed\n";
    }
}

sub kill_guest {
    my ($type, undef, $id) = @_;
    enter_environment();
    if ($type eq 'vm') {
        load($_) for qw(PVE::Storage PVE::QemuServer);
        PVE::QemuServer::vm_stop(PVE::Storage::config(), $id, 1, 1);
    } else {
        exec('lxc-stop', '-n', $id, '--kill') or die "cannot run lxc-stop - $!\n";
    }
}

sub decode {
    my $text = $_[0] =~ tr/+/ /r =~ s/%(..)/chr hex $1/ger;
    utf8::decode($text);
    return $text;
}

# The master may run a newer Proxmox VE than this node. A handler verifies its parameters before it acts, so the call can be repeated
# without the options that it lacks. No option replaces a parameter.
sub call_handler {
    my ($module, $handler, $parameters, %options) = @_;
    my $upid;
    until (eval { $upid = $module->$handler({ %options, %$parameters }); 1 }) {
        my $error = $@;
        my @unknown = grep { $error =~ /^\Q$_\E: property is not defined in schema/m } sort keys %options or die $error;
        print "leaving out the option '$_', which Proxmox VE on this node does not have\n" for @unknown;
        delete @options{@unknown};
    }
    return $upid;
}

sub guest_task {
    my ($operation, $type, $node, $id, @rest) = @_;
    my $is_vm = $type eq 'vm';
    my %parameters = (node => $node, vmid => $id);
    my %options;
    my ($module, $handler) = ($is_vm ? 'PVE::API2::Qemu' : 'PVE::API2::LXC::Status', 'vm_start');
    if ($operation eq 'stop') {
        my ($seconds) = @rest;
        $handler = $seconds ? 'vm_shutdown' : 'vm_stop';
        $parameters{timeout} = $seconds if $seconds;
        $parameters{forceStop} = 1 if $seconds && $is_vm;
    } elsif ($operation eq 'migrate') {
        my ($target, $online, @options) = @rest;
        %options = map { decode($_) } map { split /=/, $_, 2 } @options;
        $handler = 'migrate_vm';
        $module = 'PVE::API2::LXC' if !$is_vm;
        %parameters = (%parameters, target => $target, $is_vm ? (online => $online, force => 1, 'with-local-disks' => 1) : (online => 0));
    }
    reset_process();
    load($module);
    enter_environment();
    await_task(call_handler($module, $handler, \%parameters, %options));
}

sub print_activity {
    my ($id) = @_;
    load('PVE::QemuServer::Monitor');
    my $operations = 0;
    for my $drive (@{ PVE::QemuServer::Monitor::mon_cmd($id, 'query-blockstats') }) {
        $operations += $drive->{stats}{"${_}_operations"} // 0 for qw(rd wr flush unmap);
    }
    print PVE::QemuServer::Monitor::mon_cmd($id, 'query-status')->{status}, " $operations\n";
}

# The reads bypass the page cache, and are spread over the image, because Ceph may have lost only some of its objects.
# The last line of the output becomes public, and so names the volume, but not its path, which can have a password.
sub read_volumes {
    load($_) for qw(PVE::Cluster PVE::Storage);
    PVE::Cluster::cfs_update();
    for my $volume (@_) {
        my $path = $volume =~ m{^/} ? $volume : PVE::Storage::path(PVE::Storage::config(), $volume);
        my @command = -d $path ? qw(stat --file-system) : qw(qemu-img bench -f raw -U -t none -d 8 -c 256 -s 512 -S 1028M);
        system(@command, '--', $path) == 0 or die "$volume cannot be read\n";
    }
}

my ($operation, @arguments) = @ARGV;
if ($operation eq 'state') {
    load('PVE::QemuServer::Monitor');
    for my $id (@arguments) {
        eval { print "$id ", PVE::QemuServer::Monitor::mon_cmd($id, 'query-status')->{status}, "\n" } or warn $@;
    }
} elsif ($operation eq 'migration') {
    load('PVE::QemuServer::Monitor');
    print PVE::QemuServer::Monitor::mon_cmd($arguments[0], $_)->{status} // 'none', ' ' for qw(query-migrate query-status);
} elsif ($operation eq 'activity') {
    print_activity(@arguments);
} elsif ($operation eq 'read') {
    read_volumes(@arguments);
} elsif ($operation eq 'resume') {
    load('PVE::QemuServer::Monitor');
    PVE::QemuServer::Monitor::mon_cmd($arguments[0], 'cont');
} elsif ($operation eq 'kill') {
    kill_guest(@arguments);
} elsif ($operation eq 'notify') {
    load($_) for qw(JSON::PP PVE::Cluster PVE::Notify);
    my $data = JSON::PP::decode_json(do { local $/; <STDIN> });
    PVE::Cluster::cfs_update();
    my $common = PVE::Notify->can('common_template_data');
    PVE::Notify::error('fencing', { $common ? %{ $common->() } : (), %$data }, { type => 'fencing', hostname => $arguments[0] });
} else {
    guest_task($operation, @arguments);
}
exit 0;
