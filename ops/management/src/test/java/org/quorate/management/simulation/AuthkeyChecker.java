package org.quorate.management.simulation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.host.StandardPaths;

/** Checks the invariant that a version of corosync.conf selects the same key on every member, at a start and at a reload. */
final class AuthkeyChecker {
    private static final Pattern KEY_FILE = Pattern.compile("keyfile: (\\S+)");

    private AuthkeyChecker() {}

    /** Returns the key that the node's corosync would load from its disk now. */
    static String keyOnDisk(FakeNode node) {
        Matcher keyFile = KEY_FILE.matcher(node.files.content(StandardPaths.COROSYNC_CONF));
        return node.files.content(keyFile.find() ? Path.of(keyFile.group(1)) : StandardPaths.AUTHKEY);
    }

    static void check(FakeNode node) {
        if (node.corosync == null) {
            return;
        }
        Map<Long, String> keys = new HashMap<>();
        for (FakeCorosync member : node.corosync.ring) {
            if (member.node.corosync == member) {
                requireSameKey(keys, member.version(), member.key, member.node);
                requireSameKey(keys, member.node.confOnDisk().version(), keyOnDisk(member.node), member.node);
            }
        }
    }

    private static void requireSameKey(Map<Long, String> keys, long version, String key, FakeNode node) {
        if (!keys.computeIfAbsent(version, _ -> key).equals(key)) {
            throw new AssertionError("version " + version + " of corosync.conf selects another key on " + node.label);
        }
    }
}
