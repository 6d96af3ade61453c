package org.quorate.ha.spi;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.OffConfirmation;
import org.quorate.ha.status.ShutdownOrder;

/** The files that the daemons share (spec 75 §2). A missing file counts as empty. The defaults are those of Proxmox's manager, which has
 * none of Quorate's files. Every method throws {@link HaException} if it fails. */
public interface HaStore {
    ManagerStatus readManagerStatus();

    /** Writes the status. After {@link #claimTerm}, that fails once another CRM has claimed a term, however long this call is paused. */
    void writeManagerStatus(ManagerStatus status);

    /**
     * Ends the term of every other master.
     *
     * @param id differs from claim to claim
     * @param nodes all nodes of the cluster
     */
    default void claimTerm(String node, String id, Set<String> nodes) {}

    /** Returns false if another CRM has claimed a term since this one did. */
    default boolean holdsTerm() {
        return true;
    }

    /** Returns the node that has claimed the last term. */
    default Optional<String> readTermHolder() {
        return Optional.empty();
    }

    default ClusterOptions readOptions() {
        return ClusterOptions.DEFAULTS;
    }

    /** Returns the fence devices of each node that has any. */
    default Map<String, FenceTopology> readFenceTopologies() {
        return Map.of();
    }

    /** Returns whether the operator has marked the node as off on purpose. That is no proof for fencing. */
    default boolean isMarkedOff(String node) {
        return false;
    }

    default Objections readObjections() {
        return Objections.parse("");
    }

    default ShutdownOrder readShutdownOrder() {
        return ShutdownOrder.parse("");
    }

    /** Returns the key of the guards, and creates it if there is none. */
    default String leaseKey(Supplier<String> generator) {
        return generator.get();
    }

    /**
     * Records that the node is powered off.
     *
     * @param lrmTimestamp the timestamp that its lrm_status had when it was still known to be off
     * @param present the nodes that become observers together with this one
     */
    default void confirmOff(
            String node, String user, long lrmTimestamp, String ownNode, String ownBoot, Collection<String> present) {
        throw new HaException("this store keeps no confirmations");
    }

    /** Does the work under the lock that guards the configuration files, or returns false at once if that is taken. */
    default boolean tryLocked(Runnable work) {
        throw new HaException("this store has no lock");
    }

    /** Returns the timestamp in the node's lrm_status, even if that file has gone back in time. */
    default long readLrmTimestamp(String node) {
        return readLrmStatus(node).timestamp();
    }

    /**
     * Returns {@link LrmStatus#MISSING} for a node that has never written its status. If an older file has come back, this returns the
     * newest one that the store has read.
     */
    LrmStatus readLrmStatus(String node);

    void writeLrmStatus(String node, LrmStatus status);

    Resources readResources();

    /**
     * Records what the configuration means now, for the time when a file is damaged. A master calls this before each write of its status.
     *
     * @param statusTerm the term in the version of that status
     */
    default void keepLastGood(long statusTerm) {}

    /** Moves the secrets of resources into private files. */
    default void concealSecrets() {}

    SectionFile readRules();

    Groups readGroups();

    HaSettings readSettings();

    /** Returns the lines of crm_commands, and empties the file. */
    List<String> takeCommands();

    boolean hasCommands();

    /** Returns whether crm_commands has this line. */
    default boolean isQueued(String command) {
        return false;
    }

    /** Appends a line for the master to crm_commands. */
    default void queueCommand(String command) {
        throw new HaException("this store takes no commands");
    }

    /** Returns when the file below /etc/pve was last written, in seconds since 1970, or nothing if that is unknown. */
    default OptionalLong modificationTime(String path) {
        return OptionalLong.empty();
    }

    /** Sets the resource's requested state to {@code stopped}. */
    void requestStopped(String sid);

    /** Deletes the check of a guest that is no longer a resource. Proxmox's tools leave it, for the next guest with that number. */
    void dropCheck(String sid);

    /** Adds the rules that the groups imply to rules.cfg. */
    void addRulesOf(Groups groups);

    /** Takes all resources out of their groups. */
    void ungroupResources(Groups groups);

    void deleteGroups();

    /** Removes the lock from the guest's configuration on the node if it is one of {@code kinds}, and returns it. */
    Optional<String> removeGuestLock(String sid, String node, Set<String> kinds);

    /** Returns the guest's configuration file on the node. */
    default String readGuest(String sid, String node) {
        return "";
    }

    /** Moves the guest's configuration file. */
    void moveGuest(String sid, String from, String to);

    /** Returns the confirmations by node, including those that no longer hold. */
    SortedMap<String, OffConfirmation> readConfirmations();

    void removeConfirmations(Set<String> nodes);
}
