package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.host.HaAutostart;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Tells the HA manager which nodes the operator has declared to be off. Without that, a minority cannot keep its services. */
public final class HaAbsentNodes {
    private final ManagedHost managedHost;

    public HaAbsentNodes(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /** Returns whether Quorate's manager has services. This reads no status, because a damaged one must not block an emergency. */
    public boolean needsConfirmations() throws IOException {
        return new HaPreconditions(managedHost).isInUse()
                && (!managedHost.hasPveproxy() || managedHost.files().exists(HaAutostart.STARTED_MARKER));
    }

    /** Returns those of the nodes for which the manager lacks a confirmation. */
    public List<NodelistEntry> unconfirmed(List<NodelistEntry> nodes) throws IOException {
        if (nodes.isEmpty() || !needsConfirmations()) {
            return List.of();
        }
        return HaFiles.query(
                HaHost.of(managedHost),
                _ -> {},
                files -> nodes.stream()
                        .filter(node -> !files.isConfirmedOff(node.name()))
                        .toList());
    }

    /** Refuses the word that these nodes are off while the guard of one answers. */
    public void requireSilentGuards(List<NodelistEntry> nodes) throws IOException {
        if (needsConfirmations()) {
            HaHost host = HaHost.of(managedHost);
            HaFiles.use(
                    host, _ -> {}, _ -> nodes.forEach(node -> CommandOperations.requireSilentGuard(host, node.name())));
        }
    }

    /** Does {@code ha-manager confirm-off} for each of the nodes. {@code /etc/pve} must be writable. */
    public void confirmOff(List<NodelistEntry> nodes, OperatorConsole operator) throws IOException {
        if (!needsConfirmations()) {
            return;
        }
        try {
            for (NodelistEntry node : nodes) {
                JsonNode _ = new HaOperations(HaHost.of(managedHost), operator)
                        .runWithoutSync(HaRequest.CONFIRM_OFF, Map.of("node", node.name()));
                operator.print(
                        "HA: node '" + node.name()
                                + "' is confirmed to be off, so its services are recovered. Keep it off until it can reach this node.");
            }
        } catch (OperationException e) {
            throw new OperationException(
                    EtcPve.ROOT + " is writable, but the HA manager was not told that the other nodes are off: "
                            + e.text() + '\n' + warning(nodes));
        }
    }

    /** Says what happens to the services of a minority while these nodes are not confirmed to be off. */
    public static String warning(List<NodelistEntry> nodes) {
        return "Lowered votes do not count for HA: this partition starts no HA service, and stops those that a lease or a watchdog protects."
                + " If the other nodes are switched off, run now: "
                + nodes.stream()
                        .map(node -> "ha-manager confirm-off " + node.name())
                        .collect(Collectors.joining("; "));
    }
}
