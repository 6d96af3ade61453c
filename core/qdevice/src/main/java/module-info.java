/** The quorum device and its server, without sockets and clocks. */
module org.quorate.qdevice {
    requires transitive org.quorate.base;
    requires org.quorate.config;
    requires static transitive org.jspecify;

    exports org.quorate.qdevice;
    exports org.quorate.qdevice.device;
    exports org.quorate.qdevice.server;
    exports org.quorate.qdevice.wire;
}
