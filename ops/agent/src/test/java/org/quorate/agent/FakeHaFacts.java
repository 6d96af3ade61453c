package org.quorate.agent;

import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;

/** The HA facts of three nodes, with {@code systemd:web.service} on the first. They are healthy until a test changes them. */
public final class FakeHaFacts {
    public int master = 2;
    public long masterAgeMs = 5000;
    public String serviceState = "started";
    public int serviceNode = 1;
    public int unlistedServices;
    public boolean firstIsInMaintenance;
    public String missingProofOfThird = "";
    public String disarm = "";
    public List<String> silentPeersOfFirst = List.of();
    public boolean rebuildAwaitsThird;

    private boolean usesLeases;

    private final long nowMs;
    private final String prefix;

    /** The nodes are named with the prefix and their number. */
    public FakeHaFacts(long nowMs, String prefix) {
        this.nowMs = nowMs;
        this.prefix = prefix;
    }

    /** Gives each node a guard, and the node with the service a lease. */
    public FakeHaFacts withLeases() {
        usesLeases = true;
        return this;
    }

    public HaFacts facts() {
        HaClusterState.Service service = new HaClusterState.Service(
                "systemd:web.service",
                prefix + serviceNode,
                serviceState,
                "started",
                serviceState.equals("started"),
                "");
        return new HaFacts(
                new HaClusterState(
                        0,
                        prefix + master,
                        nowMs - masterAgeMs,
                        true,
                        disarm,
                        "",
                        List.of(node(1), node(2), node(3)),
                        Map.of(serviceState, 1 + unlistedServices),
                        1,
                        List.of(service),
                        List.of(),
                        usesLeases ? new HaLeaseFacts(20, 5413, false, true, false) : null,
                        List.of(),
                        List.of()),
                "",
                List.of(new HaFacts.Event(nowMs - 200_000_000, HaFacts.Event.RESET, "error", "reset")));
    }

    private HaClusterState.Node node(int number) {
        int services = number == serviceNode ? 1 : 0;
        String missingProof = number == 3 ? missingProofOfThird : "";
        return new HaClusterState.Node(
                prefix + number,
                missingProof.isEmpty() ? "online" : "fence",
                "active",
                nowMs,
                true,
                services > 0 && disarm.isEmpty(),
                number == 1 && firstIsInMaintenance,
                services,
                services,
                missingProof,
                false,
                usesLeases
                        ? new HaGuardFacts(
                                services > 0,
                                "none",
                                true,
                                false,
                                false,
                                false,
                                number == 1 ? silentPeersOfFirst : List.of(),
                                Map.of())
                        : null,
                number == 3 && rebuildAwaitsThird,
                List.of());
    }
}
