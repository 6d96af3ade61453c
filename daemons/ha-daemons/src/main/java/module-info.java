/** Runs the HA manager and the guard on a real machine. */
module org.quorate.ha.daemons {
    requires com.fasterxml.jackson.databind;
    requires transitive org.quorate.client;
    requires transitive org.quorate.ha;
    requires org.quorate.host;
    requires org.quorate.ipc;
    requires org.quorate.posix;
    requires static transitive org.jspecify;

    exports org.quorate.ha.daemons;
    exports org.quorate.ha.daemons.history;
    exports org.quorate.ha.daemons.linux;
    exports org.quorate.ha.daemons.mux;
}
