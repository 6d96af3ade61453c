package org.quorate.ha.spi;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.quorate.ha.HaException;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.OffConfirmation;

/** The files that the daemons share (spec 75 §2). A missing file counts as empty. Every method throws {@link HaException} if it fails. */
public interface HaStore {
    ManagerStatus readManagerStatus();

    void writeManagerStatus(ManagerStatus status);

    /** Returns {@link LrmStatus#MISSING} for a node that has never written its status. */
    LrmStatus readLrmStatus(String node);

    void writeLrmStatus(String node, LrmStatus status);

    Resources readResources();

    SectionFile readRules();

    Groups readGroups();

    HaSettings readSettings();

    /** Returns the lines of crm_commands, and empties the file. */
    List<String> takeCommands();

    boolean hasCommands();

    /** Sets the resource's requested state to {@code stopped}. */
    void requestStopped(String sid);

    /** Adds the rules that the groups imply to rules.cfg. */
    void addRulesOf(Groups groups);

    /** Takes all resources out of their groups. */
    void ungroupResources(Groups groups);

    void deleteGroups();

    /** Removes the lock from the guest's configuration on the node if it is one of {@code kinds}, and returns it. */
    Optional<String> removeGuestLock(String sid, String node, Set<String> kinds);

    /** Moves the guest's configuration file. */
    void moveGuest(String sid, String from, String to);

    /** Returns the confirmations by node, including those that no longer hold. */
    SortedMap<String, OffConfirmation> readConfirmations();

    void removeConfirmations(Set<String> nodes);
}
