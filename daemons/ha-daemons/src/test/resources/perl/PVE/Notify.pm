# Fails with the text of the notification, which is how the test sees it.
package PVE::Notify;
sub common_template_data { return { hostname => 'sender' } }
sub error { die JSON::PP->new->canonical->encode(\@_), "\n" }
1;
