/**
 * Runs many nodes over a virtual network in virtual time, injects faults that a seed determines, and checks invariants.
 */
module org.quorate.simulation {
    requires transitive org.quorate.engine;
    requires transitive org.quorate.clusterfs;
    requires transitive org.quorate.ha;
    requires org.quorate.qdevice;
    requires static transitive org.jspecify;

    exports org.quorate.simulation;
    exports org.quorate.simulation.device;
    exports org.quorate.simulation.files;
    exports org.quorate.simulation.ha;
    exports org.quorate.simulation.invariant;
    exports org.quorate.simulation.scenario;
    exports org.quorate.simulation.timeline;
}
