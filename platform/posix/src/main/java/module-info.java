/** Contains all of Quorate's native calls, which use java.lang.foreign. */
module org.quorate.posix {
    requires static transitive org.jspecify;
    requires transitive org.quorate.base;
    requires jdk.unsupported; // This is needed for sun.misc.Signal.

    exports org.quorate.posix;
    exports org.quorate.posix.event;
    exports org.quorate.posix.file;
    exports org.quorate.posix.function;
    exports org.quorate.posix.local;
    exports org.quorate.posix.memory;
    exports org.quorate.posix.net;
    exports org.quorate.posix.process;
}
