/** Implements the logic of the QDevice and of qnetd, without sockets or clocks. */
module org.quorate.qdevice {
    requires transitive org.quorate.base;
    requires org.quorate.config;
    requires static transitive org.jspecify;

    exports org.quorate.qdevice;
    exports org.quorate.qdevice.device;
    exports org.quorate.qdevice.server;
    exports org.quorate.qdevice.wire;
}
