package org.quorate.ha.store;

import java.util.HashMap;
import java.util.Map;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.LrmStatusJson;

/** Reads the nodes' lrm_status. An old copy of such a file would bring back a promise that its node no longer keeps. */
final class LrmStatusFiles {
    private record Parsed(String text, LrmStatus status) {}

    private final ClusterFileSystem files;
    private final Map<String, Parsed> parsed = new HashMap<>();
    private final Map<String, LrmStatus> newest = new HashMap<>();

    LrmStatusFiles(ClusterFileSystem files) {
        this.files = files;
    }

    /** Returns what the file says now. */
    LrmStatus stored(String node) {
        String text = files.read(PveStore.lrmStatusPath(node)).orElse(null);
        if (text == null) {
            return LrmStatus.MISSING;
        }
        Parsed last = parsed.get(node);
        if (last == null || !last.text().equals(text)) {
            last = new Parsed(text, LrmStatusJson.parse(text));
            parsed.put(node, last);
        }
        return last.status();
    }

    /** Either sign alone is innocent: a clock can be set back, and an LRM of Proxmox VE reports no version. */
    LrmStatus newest(String node) {
        LrmStatus stored = stored(node);
        if (stored.equals(LrmStatus.MISSING)) {
            return stored;
        }
        return newest.merge(
                node,
                stored,
                (known, read) ->
                        read.newestSeen().isOlderThan(known.newestSeen()) && read.timestamp() < known.timestamp()
                                ? known
                                : read);
    }
}
