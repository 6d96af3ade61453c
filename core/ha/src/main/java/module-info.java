/** Implements the logic of the HA manager, without files, processes or clocks. */
module org.quorate.ha {
    requires transitive org.quorate.base;
    requires static com.fasterxml.jackson.databind;
    requires static transitive org.jspecify;

    exports org.quorate.ha;
    exports org.quorate.ha.config;
    exports org.quorate.ha.crm;
    exports org.quorate.ha.history;
    exports org.quorate.ha.lease;
    exports org.quorate.ha.lrm;
    exports org.quorate.ha.placement;
    exports org.quorate.ha.plan;
    exports org.quorate.ha.spi;
    exports org.quorate.ha.status;
    exports org.quorate.ha.store;
    exports org.quorate.ha.watchdog;
}
