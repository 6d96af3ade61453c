/** Implements the logic of the HA manager, without files, processes or clocks. */
module org.quorate.ha {
    requires transitive org.quorate.base;
    requires com.fasterxml.jackson.databind;
    requires static transitive org.jspecify;

    exports org.quorate.ha;
    exports org.quorate.ha.config;
    exports org.quorate.ha.history;
    exports org.quorate.ha.spi;
    exports org.quorate.ha.status;
    exports org.quorate.ha.store;
    exports org.quorate.ha.watchdog;
}
