/** Provides the tools that are compatible with corosync's, and the senders of SNMP traps and D-Bus signals. */
module org.quorate.tools {
    requires transitive org.quorate.base;
    requires transitive org.quorate.config;
    requires transitive org.quorate.daemon;
    requires transitive org.quorate.engine;
    requires transitive org.quorate.client;
    requires org.quorate.host;
    requires org.quorate.ipc;
    requires org.quorate.posix;
    requires org.quorate.qdevice.daemons;
    requires org.quorate.services;
    requires transitive com.fasterxml.jackson.databind;
    requires static transitive org.jspecify;

    exports org.quorate.tools.corosync;
    exports org.quorate.tools.libqb;
    exports org.quorate.tools.output;
    exports org.quorate.tools.qdevice;
}
