package org.quorate.client.oneshot;

import java.util.List;

/**
 * A process in a group, or just the group where only names were asked for.
 *
 * @param group bytes as {@link org.quorate.base.wire.SurrogateEscape} writes them
 * @param addresses of its node
 */
public record GroupEntry(String group, int pid, int nodeId, List<String> addresses) {
    public GroupEntry {
        addresses = List.copyOf(addresses);
    }
}
