# What the stand-ins for Proxmox's modules share. They are installed in ROOT/usr/share/perl5, and use only files below ROOT. On a test
# machine ROOT is empty, and a VM is Debian's QEMU in its scope, with the arguments of the line 'args:' in its file. Elsewhere, the tag
# 'real' selects that QEMU.
package PVE::StandIn;
use strict;
use warnings;
use File::Path qw(make_path);
use POSIX ();

our ($ROOT) = __FILE__ =~ m{^(.*)/usr/share/perl5/PVE/} or die "the stand-ins are not installed\n";
our $RUN = $ROOT ? "$ROOT/run/qemu-server" : '/var/run/qemu-server';
our $NODE = (readlink("$ROOT/etc/pve/local") // '') =~ s{.*/}{}r;
our %ENVIRONMENT = (type => 'cli', user => 'root@pam');
$ENV{PATH} = "$ROOT/usr/share/perl5/bin:$ENV{PATH}" if $ROOT;

sub slurp {
    open(my $file, '<', $_[0]) or return '';
    local $/;
    return <$file> // '';
}

sub spew {
    my ($mode, $path, $text) = @_;
    make_path($path =~ s{/[^/]*$}{}r);
    open(my $file, $mode, $path) or die "unable to open file '$path' - $!\n";
    print $file $text;
    close($file) or die "unable to write '$path' - $!\n";
}

# Records the call of a handler for the tests, and returns the guest's id.
sub called {
    my ($handler, $parameters) = @_;
    my @words = (@ENVIRONMENT{qw(type user)}, $handler, map { "$_=$parameters->{$_}" } sort keys %$parameters);
    spew('>>', "$ROOT/var/log/pve/calls", "@words\n");
    return $parameters->{vmid};
}

sub config_path {
    my ($type, $id, $node) = @_;
    return "$ROOT/etc/pve/nodes/" . ($node // $NODE) . ($type eq 'VM' ? '/qemu-server' : '/lxc') . "/$id.conf";
}

# Returns the main part of the guest's file, which must be on this node.
sub config {
    my ($type, $id) = @_;
    die "unable to find configuration file for $type $id on node '$NODE'\n" if !-e config_path($type, $id);
    return { (slurp(config_path($type, $id)) =~ s/^\[.*//msr) =~ /^([\w-]+): *(.*)$/mg };
}

sub check_lock {
    my ($type, $id, @allowed) = @_;
    my $lock = config($type, $id)->{lock} // return;
    die "$type is locked ($lock)\n" if !grep { $_ eq $lock } @allowed;
}

# Sets the lock, or removes it if none is given.
sub set_lock {
    my ($type, $id, $lock) = @_;
    config($type, $id);
    my $text = slurp(config_path($type, $id));
    spew('>', config_path($type, $id), $lock ? "lock: $lock\n$text" : $text =~ s/^lock:.*\n//mr);
}

sub pid_of {
    my ($id) = @_;
    my ($pid) = slurp("$RUN/$id.pid") =~ /^(\d+)/ or return 0;
    return index(slurp("/proc/$pid/cmdline"), "$RUN/$id.pid") < 0 ? 0 : $pid;
}

sub kill_guest {
    my ($id) = @_;
    while (my $pid = pid_of($id)) {
        kill 'KILL', $pid;
        select(undef, undef, undef, 0.02);
    }
    unlink "$RUN/$id.pid";
}

sub task_log {
    my ($upid) = @_;
    return "$ROOT/var/log/pve/tasks/" . substr((split /:/, $upid)[4], -1) . "/$upid";
}

# Forks a task, and returns its id. The task's output and its error go only to its log.
sub task {
    my ($type, $id, $work) = @_;
    my $time = time;
    my $child = fork // die "cannot fork - $!\n";
    my $pid = $child || $$;
    my $started = (split ' ', slurp("/proc/$pid/stat") =~ s/.*\) //sr)[19];
    my $upid = sprintf 'UPID:%s:%08X:%08X:%08X:%s:%s:%s:', $NODE, $pid, $started, $time, $type, $id, $ENVIRONMENT{user};
    return $upid if $child;
    $0 = "task $upid";
    POSIX::setsid();
    spew('>>', "$ROOT/var/log/pve/tasks/active", "$upid 0\n");
    spew('>', task_log($upid), '');
    open(STDOUT, '>>', task_log($upid)) && open(STDERR, '>&', \*STDOUT) or die "cannot write the log - $!\n";
    $| = 1;
    print "task started by HA resource agent\n" if $ENVIRONMENT{type} eq 'ha';
    print eval { $work->(); 1 } ? "TASK OK\n" : "TASK ERROR: $@";
    exit 0;
}

sub stop_task {
    my ($task, $type, $id) = @_;
    return task($task, $id, sub { check_lock($type, $id); kill_guest($id) });
}
1;
