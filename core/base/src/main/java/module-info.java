/** Provides the identifiers, codec helpers, timers and log events that all modules share. It has no dependencies. */
module org.quorate.base {
    requires static transitive org.jspecify;

    exports org.quorate.base;
    exports org.quorate.base.log;
    exports org.quorate.base.time;
    exports org.quorate.base.wire;
}
