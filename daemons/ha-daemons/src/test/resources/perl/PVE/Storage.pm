package PVE::Storage;
sub config { return { ids => {} } }
1;
