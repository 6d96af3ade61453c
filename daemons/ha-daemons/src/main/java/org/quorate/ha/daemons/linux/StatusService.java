package org.quorate.ha.daemons.linux;

import java.util.List;
import java.util.Optional;
import org.quorate.ha.HaException;

/** What pmxcfs offers only through its IPC service (spec 60 §7). Both methods throw {@link HaException} if it does not answer. */
public interface StatusService {
    /** Returns what a node has announced under a key, such as {@code kv/static-info}. */
    Optional<String> nodeValue(String node, String key);

    /** Returns a JSON object that has, by the id of each guest, those of the properties that its configuration sets. */
    String guestProperties(List<String> names);
}
