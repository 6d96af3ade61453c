package PVE::Cluster;
sub cfs_update { }
1;
