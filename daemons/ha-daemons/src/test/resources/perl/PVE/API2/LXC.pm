package PVE::API2::LXC;
use PVE::StandInMigration;
sub migrate_vm { PVE::StandInMigration::task('vzmigrate', 'CT', PVE::StandIn::called("$_[0] migrate_vm", $_[1]), $_[1]{target}) }
1;
