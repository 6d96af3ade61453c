package org.quorate.totem;

import org.quorate.base.RingId;

/** Delivers configuration changes to the layer above, after applying them to message reassembly. */
final class ConfigurationChangeNotifier {
    private static final int[] NOBODY = {};

    private final TotemMessageReassembler reassembler;
    private final TotemListener above;
    private RingObserver observer = RingObserver.NONE;

    ConfigurationChangeNotifier(TotemMessageReassembler reassembler, TotemListener above) {
        this.reassembler = reassembler;
        this.above = above;
    }

    void observe(RingObserver newObserver) {
        observer = newObserver;
    }

    /**
     * Delivers the transitional configuration. The partial messages of nodes that left are discarded, because they can
     * never be completed (spec 20 §7.6).
     */
    void transitional(int[] members, int[] left, RingId ringId) {
        for (int id : left) {
            reassembler.drop(id);
        }
        deliver(new ConfigurationChange(
                ConfigurationChange.Kind.TRANSITIONAL, NodeIds.sorted(members), NodeIds.sorted(left), NOBODY, ringId));
    }

    void useTransAssembly() {
        reassembler.useTrans(true);
    }

    void regular(int[] members, int[] joined, RingId ringId) {
        deliver(new ConfigurationChange(
                ConfigurationChange.Kind.REGULAR, members, NOBODY, NodeIds.sorted(joined), ringId));
    }

    private void deliver(ConfigurationChange change) {
        observer.onConfigurationChange(change);
        above.onConfigurationChange(change);
    }
}
