package PVE::Storage;
use PVE::StandIn;
sub config { return { ids => {} } }

# Every storage is a directory, and the volume STORAGE:NAME is a file or a directory in it.
sub path { "$PVE::StandIn::ROOT/mnt/pve/" . $_[1] =~ s{:}{/}r }
1;
