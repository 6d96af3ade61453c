/**
 * Implements the Totem single ring protocol (membership, total order, recovery), process groups and message packing
 * (spec 20).
 */
@SuppressWarnings("module") // The modules that use the wire formats are compiled after this one.
module org.quorate.totem {
    requires transitive org.quorate.base;
    requires transitive org.quorate.config;
    requires static transitive org.jspecify;

    exports org.quorate.totem;
    exports org.quorate.totem.wire to
            org.quorate.engine,
            org.quorate.services,
            org.quorate.simulation;
}
