/**
 * Reads corosync.conf. Provides the typed cluster configuration, with every default filled in, and the configuration
 * map (cmap).
 */
module org.quorate.config {
    requires transitive org.quorate.base;
    requires static transitive org.jspecify;

    exports org.quorate.config;
    exports org.quorate.config.audit;
    exports org.quorate.config.cmap;
    exports org.quorate.config.error;
    exports org.quorate.config.file;
    exports org.quorate.config.host;
    exports org.quorate.config.key;
    exports org.quorate.config.logging;
    exports org.quorate.config.reading;
}
