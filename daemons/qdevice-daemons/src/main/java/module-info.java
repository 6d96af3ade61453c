/** Provides the QDevice and qnetd daemons, and manages their certificates. */
module org.quorate.qdevice.daemons {
    requires org.quorate.host;
    requires transitive org.quorate.qdevice;
    requires org.quorate.client;
    requires org.quorate.ipc;
    requires org.quorate.posix;
    requires static transitive org.jspecify;

    exports org.quorate.qdevice.daemons;
    exports org.quorate.qdevice.daemons.certificates;
    exports org.quorate.qdevice.daemons.process;
}
