# Stands in for Proxmox's environment, and for the tasks of all guest handlers.
package PVE::RPCEnvironment;
use strict;

my $environment = {};
sub init { $environment->{type} = $_[1]; bless $environment }
sub init_request { }
sub set_user { $environment->{user} = $_[1] }

# Prints the call, and returns the id of a task that prints a line a little later.
sub task {
    my ($handler, $parameters) = @_;
    die "VM 666 is locked\n" if $parameters->{vmid} == 666;
    print join(' ', @$environment{qw(type user)}, $handler, map { "$_=$parameters->{$_}" } sort keys %$parameters), "\n";
    my $parent = $$;
    my $pid = fork;
    if (!$pid) {
        select(undef, undef, undef, 0.05);
        print getppid == $parent ? "awaited\n" : "abandoned\n";
        exit;
    }
    open(my $stat, '<', "/proc/$pid/stat") or die $!;
    return sprintf 'UPID:a:%08X:%08X:00000001:task:100:root@pam:', $pid, (split ' ', <$stat>)[21];
}
1;
