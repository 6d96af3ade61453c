package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.base.IpAddress;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;

/** What the simulation needs of a corosync.conf. Summaries are cached, because thousands of runs see the same few files. */
record ConfSummary(long version, List<NodelistEntry> nodes, int deviceVotes) {
    private static final Map<String, ConfSummary> CACHE = new ConcurrentHashMap<>();

    static ConfSummary of(String text) {
        return CACHE.computeIfAbsent(text, _ -> {
            try {
                EditableCorosyncConf conf = EditableCorosyncConf.parse("corosync.conf", text.getBytes(ISO_8859_1));
                int count = conf.nodes().size();
                int deviceVotes = count % 2 == 0 ? 1 : count - 1;
                return new ConfSummary(conf.version(), conf.nodes(), conf.hasQuorumDevice() ? deviceVotes : 0);
            } catch (OperationException e) {
                throw new AssertionError("a damaged corosync.conf was written", e);
            }
        });
    }

    int allVotes() {
        return nodes.stream().mapToInt(NodelistEntry::votes).sum() + deviceVotes;
    }

    /** Returns the votes of the listed node that has one of these addresses, or 0 if there is none. */
    int votesAt(List<IpAddress> addresses) {
        return nodes.stream()
                .filter(node ->
                        node.addresses().values().stream().map(IpAddress::of).anyMatch(addresses::contains))
                .mapToInt(NodelistEntry::votes)
                .sum();
    }
}
