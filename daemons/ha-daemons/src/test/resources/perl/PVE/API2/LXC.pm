package PVE::API2::LXC;
sub migrate_vm { PVE::RPCEnvironment::task("$_[0] migrate_vm", $_[1]) }
1;
