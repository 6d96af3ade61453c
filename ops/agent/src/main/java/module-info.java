/** The HTTPS service on port 8006. */
// The module is open because Jackson binds its records by reflection.
open module org.quorate.agent {
    requires org.quorate.host;
    requires org.quorate.base;
    requires org.quorate.posix;
    requires org.quorate.ha;
    requires org.quorate.ha.daemons;
    requires org.quorate.diagnosis;
    requires org.quorate.management;
    requires com.fasterxml.jackson.databind;
    requires static transitive org.jspecify;
    requires org.eclipse.jetty.server;

    exports org.quorate.agent;
    exports org.quorate.agent.alerts;
    exports org.quorate.agent.alerts.linux;
}
