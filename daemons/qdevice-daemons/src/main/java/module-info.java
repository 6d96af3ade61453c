/** The processes of the quorum device and its server, and their certificates. */
module org.quorate.qnet {
    requires transitive org.quorate.qdevice;
    requires org.quorate.client;
    requires org.quorate.ipc;
    requires org.quorate.posix;
    requires static transitive org.jspecify;

    exports org.quorate.qnet;
    exports org.quorate.qnet.certificates;
    exports org.quorate.qnet.process;
}
