package PVE::RPCEnvironment;
use PVE::StandIn;
sub init { %PVE::StandIn::ENVIRONMENT = (type => $_[1], user => ''); bless \%PVE::StandIn::ENVIRONMENT }
sub init_request { }
sub set_user { $_[0]{user} = $_[1] }
1;
