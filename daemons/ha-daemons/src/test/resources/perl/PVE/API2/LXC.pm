package PVE::API2::LXC;
use PVE::StandInMigration;
sub migrate_vm { PVE::StandInMigration::task('vzmigrate', 'CT', PVE::StandInMigration::called(@_), $_[1]{target}) }
1;
