package org.quorate.agent.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.FakeHaFacts;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.UnknownReason;

/** The facts of node 1 of three, with two links. It is healthy until a test changes it. */
final class ExampleNodeFacts {
    static final long NOW_MS = 1_800_000_000_000L;

    boolean runs = true;
    boolean isQuorate = true;
    boolean hasDevice = true;
    String clusterName = "lab";
    List<Long> members = List.of(1L, 2L, 3L);
    Set<Integer> linksDown = Set.of();
    List<LoggedEvent> events = List.of(event(-5000, LoggedEvent.Kind.STARTED, ""));
    Map<String, UnknownReason> unknown = Map.of();

    @Nullable
    HaFacts ha = new FakeHaFacts(NOW_MS, "pve").withLeases().facts();

    final Map<String, Long> counters = new HashMap<>();

    ExampleNodeFacts() {
        for (String name :
                ("operational_entered consensus_timeouts orf_token_rx mcast_tx mcast_rx mcast_retx mtt_rx_token"
                                + " avg_token_workload operational_token_lost")
                        .split(" ")) {
            counters.put("stats.srp." + name, 2L);
        }
    }

    static LoggedEvent event(long afterMs, LoggedEvent.Kind kind, String cause) {
        return new LoggedEvent(NOW_MS + afterMs, kind, 0, -1, 1500, List.of(), List.of(), cause, "");
    }

    /** Parses a scrape, and returns its values by name and labels. */
    static Map<String, String> samples(String text) {
        Map<String, String> samples = new LinkedHashMap<>();
        text.lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> samples.put(
                        line.substring(0, line.lastIndexOf(' ')), line.substring(line.lastIndexOf(' ') + 1)));
        return samples;
    }

    String text() {
        return new MetricsHandler(this::facts).scrape().text(ScrapeFormat.PROMETHEUS);
    }

    Map<String, String> samples() {
        return samples(text());
    }

    NodeFacts facts() {
        CorosyncSettings settings = settings();
        List<LinkFacts> links = new ArrayList<>();
        List<PingResult> echoes = new ArrayList<>();
        for (long peer = 2; peer <= 3; peer++) {
            for (int link = 0; link < 2; link++) {
                boolean up = members.contains(peer) && !linksDown.contains(link);
                links.add(new LinkFacts(
                        peer, link, address(1, link), address(peer, link), up, 1397, 250, 1, 100, 100, 100, null));
                echoes.add(new PingResult(peer, link, 3, up ? 3 : 0, up ? 120 : 0, up ? 15 : 0, 1500, up ? 1500 : 0));
            }
        }
        Map<String, List<Long>> groups = Map.of(RingFacts.TREE_GROUP, members, RingFacts.STATUS_GROUP, members);
        RingFacts.Votes votes = votes();
        RingFacts ring = new RingFacts(
                settings,
                "1.9",
                votes.total() >= votes.quorum(),
                members,
                votes,
                links,
                counters,
                List.of(),
                List.of(),
                groups);
        return NodeFacts.builder("pve1", NOW_MS)
                .nodeId(1)
                .version("1.0")
                .conf(new ConfigFileFacts("/etc/corosync/corosync.conf", 0, settings, "", Map.of(), "", List.of()))
                .ring(runs ? ring : null)
                .programs(
                        runs
                                ? List.of(new ProcessFacts(
                                        ProcessFacts.ENGINE, 700, isQuorate, false, 60_000, 90_000, 0, 1234))
                                : List.of())
                .echoes(echoes)
                .disks(List.of(new DiskFacts("/var/lib/corosync", "/", 50L << 30, 100L << 30, false, 3)))
                .tree(new PmxcfsFacts(
                        "/etc/pve",
                        isQuorate ? PmxcfsFacts.State.WRITABLE : PmxcfsFacts.State.READ_ONLY,
                        settings,
                        Map.of(),
                        Map.of("pve1", 2),
                        "",
                        false,
                        false,
                        40_960,
                        512,
                        0))
                .device(hasDevice ? new QdeviceFacts("qnetd", 5403, "", NOW_MS, null, false, false, List.of()) : null)
                .events(events)
                .ha(ha)
                .unknown(unknown)
                .build();
    }

    private RingFacts.Votes votes() {
        Map<Long, Long> ofMembers = members.stream().collect(Collectors.toMap(id -> id, _ -> 1L));
        return hasDevice
                ? new RingFacts.Votes(
                        5,
                        members.size() + 2,
                        3,
                        List.of("device_registered", "device_alive", "device_cast_vote"),
                        2,
                        ofMembers)
                : new RingFacts.Votes(3, members.size(), 2, List.of(), 0, ofMembers);
    }

    private CorosyncSettings settings() {
        Map<String, String> values = new HashMap<>(
                Map.of("totem.cluster_name", clusterName, "totem.config_version", "3", "totem.token", "3650"));
        if (hasDevice) {
            values.put("quorum.device.model", "net");
        }
        for (int id = 1; id <= 3; id++) {
            String node = "nodelist.node." + (id - 1) + '.';
            values.put(node + "name", "pve" + id);
            values.put(node + "nodeid", Integer.toString(id));
            values.put(node + "quorum_votes", "1");
            values.put(node + "ring0_addr", address(id, 0));
            values.put(node + "ring1_addr", address(id, 1));
        }
        return new CorosyncSettings(values);
    }

    private static String address(long node, int link) {
        return "10.9." + link + '.' + node;
    }
}
