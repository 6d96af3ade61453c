package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.host.Subprocess;

/**
 * Finds the DRBD devices that need no flush. DRBD 9 refuses even a read-only open without its quorum, so a flush fails on every isolated
 * node. A failed open proves nothing, though: a primary may hold suspended writes, and one without quorum settings goes on sending them.
 * The role does. DRBD becomes secondary only after the last writer has closed the device and its requests have ended, and a secondary
 * takes no writes. What it has on its disk reaches a peer only by a resynchronization, which would follow a reset just the same.
 */
final class DrbdRoles {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(1);
    private static final Pattern SECONDARY =
            Pattern.compile("(?m)^exists resource name:(\\S+) (?:.* )?role:Secondary\\b");
    private static final Pattern DEVICE = Pattern.compile("(?m)^exists device name:(\\S+) (?:.* )?minor:(\\d+)");

    private DrbdRoles() {}

    /** Returns names such as {@code drbd1000}. There are none if drbdsetup does not answer, so that the flush decides. */
    static Set<String> secondaries(Path root) {
        String state;
        try {
            List<String> words = List.of(root.resolve("sbin/drbdsetup").toString(), "events2", "--now", "all");
            state = new String(
                    Subprocess.run(Subprocess.builder(words), new byte[0], ANSWER_TIME)
                            .output(),
                    ISO_8859_1);
        } catch (IOException unknown) {
            return Set.of();
        }
        Set<String> resources =
                SECONDARY.matcher(state).results().map(line -> line.group(1)).collect(Collectors.toSet());
        return DEVICE.matcher(state)
                .results()
                .filter(line -> resources.contains(line.group(1)))
                .map(line -> "drbd" + line.group(2))
                .collect(Collectors.toSet());
    }
}
