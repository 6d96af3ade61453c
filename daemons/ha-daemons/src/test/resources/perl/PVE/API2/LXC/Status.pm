package PVE::API2::LXC::Status;
sub vm_start { PVE::RPCEnvironment::task("$_[0] vm_start", $_[1]) }
sub vm_stop { PVE::RPCEnvironment::task("$_[0] vm_stop", $_[1]) }
sub vm_shutdown { PVE::RPCEnvironment::task("$_[0] vm_shutdown", $_[1]) }
1;
