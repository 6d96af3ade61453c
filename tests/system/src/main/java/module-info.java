/**
 * Runs rings of corosync and Quorate nodes in network namespaces, for tests and benchmarks. This module is not shipped.
 */
module org.quorate.system {
    requires static transitive org.jspecify;
    requires com.fasterxml.jackson.databind;
    requires org.quorate.base;
    requires org.quorate.client;
    requires org.quorate.config;
    requires org.quorate.daemon;
    requires org.quorate.embedded;
    requires org.quorate.host;
    requires org.quorate.ipc;
    requires transitive org.quorate.simulation;

    exports org.quorate.system;
}
