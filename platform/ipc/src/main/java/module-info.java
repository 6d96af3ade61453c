/**
 * Implements how local programs talk to the daemon: both sides of libqb's IPC protocol, and the messages of the five
 * services.
 */
module org.quorate.ipc {
    requires static transitive org.jspecify;
    requires transitive org.quorate.base;
    requires transitive org.quorate.posix;

    exports org.quorate.ipc.libqb;
    exports org.quorate.ipc.message;
    exports org.quorate.ipc.pve2;
}
