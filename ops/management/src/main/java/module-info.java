/**
 * Manages the lifecycle of a cluster: creating it, adding and removing nodes, issuing certificates and changing
 * addresses.
 */
// The module is open because Jackson binds its records by reflection.
open module org.quorate.management {
    requires org.quorate.host;
    requires org.quorate.posix;
    requires org.quorate.knet;
    requires org.quorate.clusterfs;
    requires org.quorate.ha;
    requires org.quorate.ha.daemons;
    requires org.quorate.ipc;
    requires org.quorate.client;
    requires com.fasterxml.jackson.databind;
    requires org.quorate.qdevice.daemons;
    requires static transitive org.jspecify;
    // These are modules only for the compiler. The launcher puts them on the class path of the processes that issue
    // certificates.
    requires static org.bouncycastle.pkix;
    requires static org.bouncycastle.provider;

    exports org.quorate.management;
    exports org.quorate.management.access;
    exports org.quorate.management.api;
    exports org.quorate.management.change;
    exports org.quorate.management.conf;
    exports org.quorate.management.firewall;
    exports org.quorate.management.ha;
    exports org.quorate.management.host;
    exports org.quorate.management.join;
    exports org.quorate.management.keys;
    exports org.quorate.management.linux;
    exports org.quorate.management.peer;
    exports org.quorate.management.rolling;
    exports org.quorate.management.rolling.state;
    exports org.quorate.management.spi;
    exports org.quorate.management.x509;
}
