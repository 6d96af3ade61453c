package org.quorate.ha.spi;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.status.MoveCommand;

/** What one daemon knows about the cluster. Each daemon has its own instance. */
public interface ClusterView {
    /** Returns the name of this node. */
    String localNode();

    /**
     * Reads the members and the guest list again.
     *
     * @throws HaException if the file system does not answer; the former lists then stay
     */
    void refresh();

    /** Returns whether the file system has quorum at this moment, and false if that cannot be found out. */
    boolean isQuorate();

    /** Returns every node of the cluster, and whether it was present in this partition at the last refresh. */
    SortedMap<String, Boolean> members();

    /** Returns whether the node was present in this partition at the last refresh. */
    default boolean isPresent(String node) {
        return members().getOrDefault(node, false);
    }

    /** Returns the node of every guest, managed or not, by its service id, as of the last refresh. */
    Map<String, String> guestHomes();

    /**
     * Returns the votes at this moment.
     *
     * @throws HaException if the cluster daemon does not answer
     */
    VoteStatus votes();

    /**
     * Returns the nodes as corosync.conf has them, or nothing if leases cannot be used with that file.
     *
     * @throws HaException if the file system does not answer
     */
    default Optional<Roster> roster() {
        return Optional.empty();
    }

    /** Returns the version of pve-manager on the node, if it has announced one. */
    Optional<String> version(String node);

    /** Returns whether the migration of this service has the option. Proxmox's simulator has others than its guests. */
    default boolean hasMigrationOption(String sid, String name, String value) {
        return MoveCommand.isKnownOption(sid, name, value);
    }

    /**
     * Returns the figures for the schedulers (spec 75 §11.3).
     *
     * @param scheduler for {@code static} only the maxima are needed, and for anything but that and {@code dynamic} only the running guests
     * @throws HaException if they cannot be read
     */
    LoadFigures loadFigures(String scheduler);
}
