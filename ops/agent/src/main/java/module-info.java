/** The HTTPS service on port 8006. */
module org.quorate.agent {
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

    // Jackson serializes records by reflection.
    opens org.quorate.agent.alerts.linux to
            com.fasterxml.jackson.databind;
    opens org.quorate.agent.dashboard to
            com.fasterxml.jackson.databind;
}
