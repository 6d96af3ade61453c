/** Provides the cluster API for applications. */
@SuppressWarnings("module") // The modules named in the qualified exports are compiled later.
module org.quorate.client {
    requires static transitive org.jspecify;
    requires transitive org.quorate.base;
    requires transitive org.quorate.config;
    requires org.quorate.ipc;
    requires org.quorate.posix;
    requires org.slf4j;
    requires static micrometer.core;

    exports org.quorate.client;
    exports org.quorate.client.micrometer;
    exports org.quorate.client.replicated;
    exports org.quorate.client.connection to
            org.quorate.embedded,
            org.quorate.pmxcfs,
            org.quorate.qdevice.daemons,
            org.quorate.testkit;
    exports org.quorate.client.service to
            org.quorate.embedded,
            org.quorate.pmxcfs,
            org.quorate.qdevice.daemons,
            org.quorate.testkit;
    exports org.quorate.client.oneshot to
            org.quorate.ha.daemons,
            org.quorate.tools;
    exports org.quorate.client.request to
            org.quorate.ha.daemons,
            org.quorate.tools;

    uses org.quorate.client.DaemonConnector;

    provides org.quorate.client.DaemonConnector with
            org.quorate.client.service.LibqbConnector;
}
