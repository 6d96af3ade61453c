package PVE::API2::LXC;
use PVE::StandIn;
sub migrate_vm { PVE::StandIn::migration_task('vzmigrate', 'CT', PVE::StandIn::called("$_[0] migrate_vm", $_[1]), $_[1]{target}) }
1;
