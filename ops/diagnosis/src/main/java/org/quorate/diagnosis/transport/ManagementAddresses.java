package org.quorate.diagnosis.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.PmxcfsProbe;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.ha.store.Members;

/** The addresses of the nodes' names, which are the only ones at which pve-firewall admits a query. It is thread-safe. */
final class ManagementAddresses {
    /** One reading of {@code .members} serves the queries to all nodes. */
    private static final Duration FRESH = Duration.ofSeconds(5);

    /** The queries must go out even if /etc/pve hangs. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    private static Future<Members> reading = CompletableFuture.completedFuture(Members.NONE);
    private static ProbeDeadline expiry = ProbeDeadline.fixed(Duration.ZERO);
    private static volatile Members last = Members.NONE;

    private ManagementAddresses() {}

    /** Returns the addresses of a node's links, and then that of its name as it was last read. */
    static List<String> withLinks(NodePaths site, CorosyncSettings.ConfiguredNode node) {
        Members members;
        try {
            members = ProbeDeadline.of(PATIENCE).await(reading(site));
        } catch (IOException noMount) {
            members = last;
        }
        return Stream.concat(node.addresses().values().stream(), addressOf(members, node).stream())
                .toList();
    }

    private static synchronized Future<Members> reading(NodePaths site) {
        if (reading.isDone() && expiry.isOver()) {
            expiry = ProbeDeadline.fixed(FRESH);
            reading = ProbeDeadline.begin("members", () -> {
                last = read(site, ProbeDeadline.of(NodeFactsCollector.USUAL_BUDGET));
                return last;
            });
        }
        return reading;
    }

    /** Reads the address of one node's name now. */
    static Optional<String> of(NodePaths site, CorosyncSettings.ConfiguredNode node, ProbeDeadline deadline) {
        try {
            return addressOf(read(site, deadline), node);
        } catch (IOException noMount) {
            return Optional.empty();
        }
    }

    private static Members read(NodePaths site, ProbeDeadline deadline) throws IOException {
        return Members.parse(PmxcfsProbe.fileOf(site, deadline, Members.FILE));
    }

    private static Optional<String> addressOf(Members members, CorosyncSettings.ConfiguredNode node) {
        return members.addressOf(node.name()).filter(address -> IpAddress.parse(address) != null);
    }
}
