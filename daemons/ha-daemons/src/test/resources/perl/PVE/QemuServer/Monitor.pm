package PVE::QemuServer::Monitor;
sub mon_cmd { return { status => $_[0] == 100 && $_[1] eq 'query-status' ? 'prelaunch' : 'running' } }
1;
