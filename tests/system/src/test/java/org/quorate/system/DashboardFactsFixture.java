package org.quorate.system;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/**
 * Generates the facts of a fake cluster with two links.
 *
 * @param isBroken if true, corosync on the last node has crashed, link 1 between the first two nodes is lossy, and
 *     pmxcfs on the second node hangs
 * @param stem the prefix of the node names, which also appears in a line of their logs
 */
record DashboardFactsFixture(int size, boolean isBroken, String stem, boolean hasHa) {
    private static final long MINUTE_MS = 60_000;
    private static final long BEGIN_MS = System.currentTimeMillis();

    DashboardFactsFixture(int size, boolean isBroken, String stem) {
        this(size, isBroken, stem, false);
    }

    ClusterFacts facts() {
        List<NodeQueryResult> answers = ids().map(
                        id -> new NodeQueryResult(id, stem + id, node(id), address(id, 0), "", 0))
                .toList();
        return new ClusterFacts(new RespondingNode(1, stem + 1, node(1)), answers, null);
    }

    private Stream<Long> ids() {
        return LongStream.rangeClosed(1, size).boxed();
    }

    private boolean isDead(long id) {
        return isBroken && id == size;
    }

    private static String address(long id, int link) {
        return "10.0." + link + '.' + id;
    }

    private CorosyncSettings settings() {
        Map<String, String> keys = new HashMap<>(Map.of(
                "totem.cluster_name", stem + "-lab",
                "totem.config_version", "7",
                "totem.transport", "knet",
                "totem.crypto_hash", "sha256",
                "totem.token", "3650",
                "totem.consensus", "4380",
                "quorum.provider", "corosync_votequorum"));
        ids().forEach(id -> Map.of(
                        "nodeid",
                        "" + id,
                        "name",
                        stem + id,
                        "quorum_votes",
                        "1",
                        "ring0_addr",
                        address(id, 0),
                        "ring1_addr",
                        address(id, 1))
                .forEach((key, value) -> keys.put("nodelist.node." + (id - 1) + '.' + key, value)));
        return new CorosyncSettings(keys);
    }

    private NodeFacts node(long id) {
        List<LinkFacts> links = new ArrayList<>();
        List<PingResult> echoes = new ArrayList<>();
        ids().filter(other -> other != id)
                .forEach(other -> List.of(0, 1).forEach(link -> {
                    long us = 150 + 37 * ((id + other) % 7) + 400L * link;
                    links.add(new LinkFacts(
                            other,
                            link,
                            address(id, link),
                            address(other, link),
                            !isDead(other),
                            1397,
                            us,
                            0,
                            900,
                            900,
                            900,
                            false));
                    echoes.add(new PingResult(
                            other, link, 50, isBroken && link == 1 && id + other == 3 ? 38 : 50, us, 20, 1500, 1500));
                }));
        PmxcfsFacts.State mount = isDead(id)
                ? PmxcfsFacts.State.READ_ONLY
                : isBroken && id == 2 ? PmxcfsFacts.State.SILENT : PmxcfsFacts.State.WRITABLE;
        return NodeFacts.builder(stem + id, System.currentTimeMillis())
                .nodeId(id)
                .version("1.0")
                .conf(new ConfigFileFacts(
                        "/etc/corosync/corosync.conf",
                        BEGIN_MS - 900 * MINUTE_MS,
                        settings(),
                        "",
                        Map.of(),
                        "key",
                        List.of()))
                .ring(isDead(id) ? null : ring(links))
                .programs(Stream.of(ProcessFacts.FILES, ProcessFacts.ENGINE)
                        .limit(isDead(id) ? 1 : 2)
                        .map(name -> new ProcessFacts(name, 700, true, false, 300 * MINUTE_MS, 90_000, 0, 5000))
                        .toList())
                .units(List.of(new SystemdUnitFacts(
                        SystemdUnitFacts.ENGINE,
                        isDead(id) ? "failed" : "active",
                        3 * MINUTE_MS,
                        isDead(id) ? "signal" : "success",
                        0,
                        true,
                        false,
                        false,
                        "")))
                .adapters(Stream.of(0, 1)
                        .map(link -> new InterfaceFacts(
                                "eth" + link, true, true, 1500, Map.of(address(id, link), 24), false, List.of(), ""))
                        .toList())
                .echoes(echoes)
                .tree(new PmxcfsFacts(
                                "/etc/pve",
                                mount,
                                settings(),
                                Map.of(),
                                Map.of(),
                                "",
                                false,
                                false,
                                1_300_000,
                                52_000,
                                0)
                        .with(
                                null,
                                null,
                                null,
                                isBroken && hasHa
                                        ? new RollingFacts(
                                                "restart",
                                                true,
                                                stem + size,
                                                "verify",
                                                size,
                                                size,
                                                "corosync is not running",
                                                0)
                                        : null))
                .events(events(id))
                .log(List.of(
                        new CollectedLogLine(
                                BEGIN_MS - 200 * MINUTE_MS,
                                "notice",
                                "Completed service synchronization, ready to provide service."),
                        new CollectedLogLine(
                                BEGIN_MS - 90 * MINUTE_MS, "warning", "host: " + stem + " has no active links")))
                .ha(hasHa ? ha(id) : null)
                .preflight(hasHa ? preflight() : null)
                .build();
    }

    /** Each node has one service. That of a crashed node waits for proof that the node is off. */
    private HaFacts ha(long own) {
        long nowMs = System.currentTimeMillis();
        List<HaClusterState.Node> nodes = ids().map(id -> isDead(id)
                        ? new HaClusterState.Node(
                                stem + id,
                                "fence",
                                "active",
                                nowMs - 3 * MINUTE_MS,
                                true,
                                false,
                                false,
                                1,
                                1,
                                "it may run services that no watchdog guards")
                        : new HaClusterState.Node(stem + id, "online", "active", nowMs, true, true, false, 1, 1, ""))
                .toList();
        List<HaClusterState.Service> services = ids().map(id -> new HaClusterState.Service(
                        "systemd:web" + id + ".service",
                        stem + id,
                        isDead(id) ? "fence" : "started",
                        "started",
                        !isDead(id),
                        ""))
                .sorted(Comparator.comparing(service -> !service.isInTrouble()))
                .toList();
        HaRuleFacts rule = new HaRuleFacts(
                "apart",
                "resource-affinity",
                List.of("systemd:web1.service", "systemd:web2.service"),
                Map.of(),
                false,
                false,
                false,
                "Replicas of " + stem + "-web",
                List.of());
        HaFacts.Event start = new HaFacts.Event(
                BEGIN_MS - 280 * MINUTE_MS,
                HaFacts.Event.SERVICE_STARTED,
                "info",
                "web" + own + " runs on " + stem + own + '.',
                "systemd:web" + own + ".service",
                stem + own);
        Map<String, Integer> states = new HashMap<>();
        services.forEach(service -> states.merge(service.state(), 1, Integer::sum));
        return new HaFacts(
                new HaClusterState(
                        0,
                        stem + 1,
                        nowMs,
                        true,
                        "",
                        "",
                        nodes,
                        states,
                        size,
                        services,
                        List.of(),
                        null,
                        List.of(rule),
                        List.of()),
                "",
                List.of(start));
    }

    /** The service of the last node would move to the first, and all others to the last. */
    private PreflightFacts preflight() {
        List<PreflightFacts.Placement> placements = ids().map(id -> new PreflightFacts.Placement(
                        "systemd:web" + id + ".service",
                        stem + id,
                        stem + (id == size ? 1 : size),
                        List.of(),
                        List.of()))
                .toList();
        return new PreflightFacts(
                placements,
                placements.stream()
                        .map(each -> PreflightFacts.Service.withoutNeeds(each.service()))
                        .toList(),
                List.of());
    }

    private RingFacts ring(List<LinkFacts> links) {
        List<Long> members = ids().filter(id -> !isDead(id)).toList();
        return new RingFacts(
                settings(),
                "1.2c",
                true,
                members,
                new RingFacts.Votes(
                        size,
                        members.size(),
                        size / 2 + 1,
                        List.of("quorate"),
                        0,
                        members.stream().collect(Collectors.toMap(id -> id, _ -> 1L))),
                links,
                Map.of(
                        "stats.srp.mtt_rx_token",
                        12L,
                        "stats.srp.mcast_retx",
                        0L,
                        "stats.srp.operational_token_lost",
                        isBroken ? 1L : 0L),
                List.of(),
                List.of(),
                Map.of(RingFacts.TREE_GROUP, members, RingFacts.STATUS_GROUP, members));
    }

    private List<LoggedEvent> events(long id) {
        List<LoggedEvent> events = new ArrayList<>(
                List.of(event(300, LoggedEvent.Kind.STARTED, 0), event(299, LoggedEvent.Kind.QUORATE, 0)));
        IntStream.range(0, 28)
                .forEach(
                        step -> events.add(event(290 - 10 * step, LoggedEvent.Kind.TOKEN_TIMES, 10 + (step * id) % 5)));
        events.add(event(18, LoggedEvent.Kind.RELOADED, 0));
        if (isBroken && !isDead(id)) {
            events.add(event(4, LoggedEvent.Kind.TOKEN_LATE, 2737));
            events.add(new LoggedEvent(
                    BEGIN_MS - 3 * MINUTE_MS,
                    LoggedEvent.Kind.RING,
                    0,
                    -1,
                    0,
                    List.of(),
                    List.of((long) size),
                    "silent",
                    "1.2c"));
        }
        return events;
    }

    private static LoggedEvent event(long minutesAgo, LoggedEvent.Kind kind, long amount) {
        return new LoggedEvent(BEGIN_MS - minutesAgo * MINUTE_MS, kind, 0, -1, amount, List.of(), List.of(), "", "");
    }
}
