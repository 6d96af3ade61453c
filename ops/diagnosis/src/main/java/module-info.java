/** Diagnoses a cluster: collects facts from its nodes, runs checks on them, and builds the event log. */
// The module is open because Jackson binds its records by reflection.
open module org.quorate.diagnosis {
    requires transitive org.quorate.base;
    requires transitive org.quorate.ha;
    requires org.quorate.host;
    requires org.quorate.posix;
    requires org.quorate.qdevice;
    requires org.quorate.client;
    requires transitive org.quorate.config;
    requires transitive com.fasterxml.jackson.databind;
    requires jdk.net;
    requires static transitive org.jspecify;

    exports org.quorate.diagnosis;
    exports org.quorate.diagnosis.advice;
    exports org.quorate.diagnosis.archive;
    exports org.quorate.diagnosis.fact;
    exports org.quorate.diagnosis.finding;
    exports org.quorate.diagnosis.health;
    exports org.quorate.diagnosis.history;
    exports org.quorate.diagnosis.preflight;
    exports org.quorate.diagnosis.probe;
    exports org.quorate.diagnosis.standalone;
    exports org.quorate.diagnosis.transport;
}
