package org.quorate.pmxcfs.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.config.cmap.CmapValue;

/**
 * The {@code config_version} that each member of the ring runs with, as corosync publishes it in cmap (spec 30 §7.2). It is kept up to
 * date from notifications, because corosync answers no query while a ring synchronizes.
 */
final class MemberConfigVersions {
    /** The prefix of the cmap keys that {@link #onKey} needs. */
    static final String PREFIX = "runtime.members.";

    private static final Pattern KEY = Pattern.compile(Pattern.quote(PREFIX) + "([0-9]+)\\.config_version");

    /** The node ids are unsigned decimals, as in the keys. Corosync keeps the keys of a node that has left. */
    private final Map<String, Long> byNodeId = new HashMap<>();

    private List<Integer> members = List.of();

    /** Records a changed or deleted cmap key. Other keys, and values that are not integers, count as no version. */
    void onKey(String key, Optional<CmapValue> value) {
        Matcher matcher = KEY.matcher(key);
        if (matcher.matches()) {
            value.filter(present -> present.type().isInteger())
                    .ifPresentOrElse(
                            version -> byNodeId.put(matcher.group(1), version.asLong()),
                            () -> byNodeId.remove(matcher.group(1)));
        }
    }

    /** Records the node ids of the present ring. */
    void onMembers(List<Integer> nodeIds) {
        members = nodeIds;
    }

    /** Returns the highest version of a present member, unsigned, or 0 if none is known. */
    long newest() {
        return members.stream()
                .map(id -> byNodeId.getOrDefault(Integer.toUnsignedString(id), 0L))
                .max(Long::compareUnsigned)
                .orElse(0L);
    }
}
