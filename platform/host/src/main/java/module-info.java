/** The machine that a program runs on: standard paths, subprocesses, names and accounts. */
module org.quorate.host {
    requires transitive org.quorate.base;
    requires transitive org.quorate.config;
    requires transitive org.quorate.posix;
    requires static transitive org.jspecify;

    exports org.quorate.host;
    exports org.quorate.host.systemd;
}
