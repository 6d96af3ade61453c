package org.quorate.services.cfg;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the members' progress through a change of the crypto settings (spec 30 §6.3, 10 §4.9). Each member loads the
 * new settings when the reload is delivered, and then sends phase 1. It starts sending with the new settings, and then
 * sends phase 2. Finally it discards the old settings.
 *
 * <p>corosync takes each step as soon as its own message is delivered, and that message queues behind everything else
 * it has to send. A node with a short queue then discards the old key while one with a long queue still uses it, and
 * the ring breaks. Here a node sends with the new settings once all members are known to have loaded them, and discards
 * the old ones once all are known to send with the new.
 */
final class CryptoChangeTracker {
    /**
     * The number of outstanding messages per node. It exceeds one if a change begins before the previous one has
     * finished.
     */
    private final Map<Integer, Integer> loadsToCome = new HashMap<>();

    private final Map<Integer, Integer> activationsToCome = new HashMap<>();
    private Set<Integer> members = Set.of();
    private int changes;
    private boolean isActivated;
    private boolean isInProgress;

    /**
     * Records the ring's new members. Nodes that left are no longer waited for, and nodes that joined keep the settings
     * that they were started with.
     */
    void onMembers(Collection<Integer> current) {
        members = new HashSet<>(current);
        loadsToCome.keySet().retainAll(members);
        activationsToCome.keySet().retainAll(members);
    }

    /**
     * Records that this node has loaded new settings.
     *
     * @return the number of the change, for {@link #isCurrent}
     */
    int begin() {
        for (int member : members) {
            loadsToCome.merge(member, 1, Integer::sum);
            activationsToCome.merge(member, 1, Integer::sum);
        }
        isInProgress = true;
        isActivated = false;
        return ++changes;
    }

    /** Returns whether the change with this number is still the latest. */
    boolean isCurrent(int change) {
        return change == changes;
    }

    void onLoaded(int nodeId) {
        count(loadsToCome, nodeId);
    }

    void onActivated(int nodeId) {
        count(activationsToCome, nodeId);
    }

    private static void count(Map<Integer, Integer> toCome, int nodeId) {
        toCome.computeIfPresent(nodeId, (_, messages) -> messages == 1 ? null : messages - 1);
    }

    boolean isToActivate() {
        return isInProgress && !isActivated && loadsToCome.isEmpty();
    }

    boolean isActivated() {
        return isActivated;
    }

    void activated() {
        isActivated = true;
    }

    boolean isToCleanUp() {
        return isInProgress && isActivated && activationsToCome.isEmpty();
    }

    void cleanedUp() {
        isInProgress = false;
        loadsToCome.clear();
    }
}
