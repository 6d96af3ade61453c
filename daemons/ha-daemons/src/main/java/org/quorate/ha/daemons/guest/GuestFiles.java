package org.quorate.ha.daemons.guest;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.store.PveStore;

/** Reads where the file of a guest is, and its lock. Unlike a {@link PveStore}, it may be used by all workers at once. */
record GuestFiles(String node, ClusterFileSystem files) {
    /** The first lock or section. The sections of snapshots follow the main part, and have locks of their own. */
    private static final Pattern LOCK = Pattern.compile("^(?:lock:(.*)\\n?|\\[)", Pattern.MULTILINE);

    /** Returns the guest's file if it is on this node. Reading is never answered from the kernel's cache of attributes. */
    Optional<String> read(String sid) {
        return files.read(PveStore.guestPath(sid, node));
    }

    /** Returns the guest's file from whichever node has it. */
    Optional<String> readAnywhere(String sid) {
        Matcher entry = Pattern.compile("\"" + ServiceIds.name(sid) + "\":\\s*\\{\\s*\"node\":\\s*\"([^\"]+)\"")
                .matcher(files.read(".vmlist").orElse(""));
        return entry.find() ? files.read(PveStore.guestPath(sid, entry.group(1))) : Optional.empty();
    }

    /** Returns the kind of the lock in a guest's file, or an empty string. */
    static String lockIn(String text) {
        Matcher lock = LOCK.matcher(text);
        return lock.find() && lock.group(1) != null ? lock.group(1).strip() : "";
    }

    /** Removes the lock that this text has, unless the file has changed since. Returns whether it has done so. */
    boolean unlock(String sid, String text) {
        boolean isUnchanged = read(sid).filter(text::equals).isPresent();
        if (isUnchanged) {
            files.write(PveStore.guestPath(sid, node), LOCK.matcher(text).replaceFirst(""));
        }
        return isUnchanged;
    }
}
