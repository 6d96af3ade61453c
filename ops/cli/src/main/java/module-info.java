/** The {@code quorate} and {@code pvecm} command lines. */
// The module is open because picocli sets the annotated fields of the commands by reflection.
open module org.quorate.cli {
    requires org.quorate.ha.daemons;
    requires org.quorate.host;
    requires org.quorate.daemon;
    requires org.quorate.simulation;
    requires org.quorate.config;
    requires org.quorate.engine;
    requires org.quorate.services;
    requires org.quorate.base;
    requires org.quorate.clusterfs;
    requires org.quorate.ha;
    requires org.quorate.diagnosis;
    requires org.quorate.management;
    requires org.quorate.ipc;
    requires org.quorate.pmxcfs;
    requires org.quorate.posix;
    requires org.quorate.runtime;
    requires org.quorate.agent;
    requires org.quorate.tools;
    requires info.picocli;
    requires io.github.javadiffutils;
    requires com.fasterxml.jackson.databind;
    requires org.quorate.qdevice.daemons;
    requires static transitive org.jspecify;
}
