package PVE::Tools;
use PVE::StandIn;
sub upid_read_status { PVE::StandIn::slurp(PVE::StandIn::task_log($_[0])) =~ /^TASK (?:ERROR: )?(.*)\n\z/m ? $1 : 'unexpected status' }
1;
