package org.quorate.client.oneshot;

import java.util.List;

/**
 * A process in a group, or just the group if only names were requested.
 *
 * @param group the group name, with its bytes decoded by {@link org.quorate.base.wire.SurrogateEscape}
 * @param addresses the addresses of the process's node
 */
public record CpgGroupEntry(String group, int pid, int nodeId, List<String> addresses) {
    public CpgGroupEntry {
        addresses = List.copyOf(addresses);
    }
}
