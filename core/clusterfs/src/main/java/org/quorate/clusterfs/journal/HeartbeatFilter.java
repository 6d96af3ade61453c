package org.quorate.clusterfs.journal;

import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Recognizes heartbeats: the periodic writes with which HA daemons only show that they are alive. They need not be
 * synced promptly, because a tree without them has the same states, promises and lock holders. The path alone does not
 * decide that: if an {@code lrm_status} went back from "armed" to "released", a master could start a service twice.
 */
public final class HeartbeatFilter {
    private static final String COMMANDS = "ha/crm_commands";
    private static final String CONFIGURATION_LOCK = "priv/lock/domain-ha";
    private static final Pattern STATUS = Pattern.compile("nodes/[^/]+/lrm_status|ha/manager_status|" + COMMANDS);
    private static final Pattern DAEMON_LOCK = Pattern.compile("priv/lock/ha_(manager|agent_[^/]+)_lock");

    /** The entries that a daemon creates and removes within one round. */
    private static final Pattern TRANSIENT =
            Pattern.compile("(" + STATUS + ")\\.tmp\\.[0-9]+|ha/manager_status\\.draft\\.[^/]+|" + CONFIGURATION_LOCK);

    /** The tree's version after the last change that was no heartbeat. */
    private long lastOther;

    private static boolean matches(Pattern pattern, TreePath path) {
        // Each change passes through here, and few come near the patterns, which are costly.
        String text = path.toString();
        return (text.startsWith("ha/") || text.startsWith("priv/lock/") || text.contains("/lrm_status"))
                && pattern.matcher(text).matches();
    }

    /**
     * Returns whether a change is a heartbeat. It must be called for each change, in order.
     *
     * @param before looks up an inode in the tree before the change
     */
    public boolean isHeartbeat(Change change, ChangeRecord record, LongFunction<@Nullable Entry> before) {
        boolean isHeartbeat = !record.isExchange()
                && (record.written().isEmpty()
                        ? record.removed().stream().allMatch(this::isCleanUp)
                        : record.written().size() == 1 && changesNoState(change, record, before));
        if (!isHeartbeat) {
            lastOther = record.tree().version();
        }
        return isHeartbeat;
    }

    /** A lock that was synced along with another change must not come back, because it would last two minutes. */
    private boolean isCleanUp(ChangeRecord.Removed removed) {
        // An inode is the version at which its entry was created.
        return matches(TRANSIENT, removed.path()) && Long.compareUnsigned(removed.inode(), lastOther) > 0;
    }

    private static boolean changesNoState(Change change, ChangeRecord record, LongFunction<@Nullable Entry> before) {
        ChangeRecord.Written written = record.written().getFirst();
        TreePath path = written.path();
        TreePath from = written.from();
        if (from != null && !matches(TRANSIENT, from)) {
            return false;
        }
        if (matches(DAEMON_LOCK, path)) {
            return from == null && !written.isNew();
        }
        if (!matches(STATUS, path)) {
            return matches(TRANSIENT, path);
        }
        if (from != null && change.deleted().isEmpty()) {
            return false;
        }
        Entry old =
                before.apply(from == null ? written.inode() : change.deleted().getFirst());
        Entry next = change.written().getFirst();
        return old != null
                && (path.toString().equals(COMMANDS)
                        ? old.size() == 0 && next.size() == 0
                        : HaStatusFingerprint.of(old.content()) == HaStatusFingerprint.of(next.content()));
    }
}
