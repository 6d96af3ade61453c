package org.quorate.agent.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;

/** The facts of node 1 of three, with two links. It is healthy until a test changes it. */
final class ExampleNode {
    static final long NOW_MS = 1_800_000_000_000L;

    boolean runs = true;
    boolean isQuorate = true;
    boolean hasDevice = true;
    String clusterName = "lab";
    List<Long> members = List.of(1L, 2L, 3L);
    Set<Integer> linksDown = Set.of();
    List<Event> events = List.of(event(-5000, Event.Kind.STARTED, ""));
    Map<String, String> unknown = Map.of();
    final Map<String, Long> counters = new HashMap<>();

    ExampleNode() {
        for (String name :
                ("operational_entered consensus_timeouts orf_token_rx mcast_tx mcast_rx mcast_retx mtt_rx_token"
                                + " avg_token_workload operational_token_lost")
                        .split(" ")) {
            counters.put("stats.srp." + name, 2L);
        }
    }

    static Event event(long afterMs, Event.Kind kind, String cause) {
        return new Event(NOW_MS + afterMs, kind, 0, -1, 1500, List.of(), List.of(), cause, "");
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
        return new MetricsHandler(this::facts).scrape().text(Format.PROMETHEUS);
    }

    Map<String, String> samples() {
        return samples(text());
    }

    NodeFacts facts() {
        Settings settings = settings();
        List<Link> links = new ArrayList<>();
        List<Echo> echoes = new ArrayList<>();
        for (long peer = 2; peer <= 3; peer++) {
            for (int link = 0; link < 2; link++) {
                boolean up = members.contains(peer) && !linksDown.contains(link);
                links.add(new Link(
                        peer, link, address(1, link), address(peer, link), up, 1397, 250, 1, 100, 100, 100, null));
                echoes.add(new Echo(peer, link, 3, up ? 3 : 0, up ? 120 : 0, up ? 15 : 0, 1500, up ? 1500 : 0));
            }
        }
        Map<String, List<Long>> groups = Map.of(Ring.TREE_GROUP, members, Ring.STATUS_GROUP, members);
        Ring.Votes votes = votes();
        Ring ring = new Ring(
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
        return new NodeFacts(
                1,
                "pve1",
                "1.0",
                NOW_MS,
                new Conf("/etc/corosync/corosync.conf", 0, settings, "", Map.of(), ""),
                runs ? ring : null,
                runs ? List.of(new Program(Program.ENGINE, 700, isQuorate, false, 60_000, 90_000, 0, 1234)) : List.of(),
                List.of(),
                List.of(),
                echoes,
                List.of(),
                List.of(new Disk("/var/lib/corosync", "/", 50L << 30, 100L << 30, false, 3)),
                null,
                new Tree(
                        "/etc/pve",
                        Tree.State.WRITABLE,
                        settings,
                        Map.of(),
                        Map.of("pve1", 2),
                        "",
                        false,
                        false,
                        40_960,
                        512,
                        0),
                hasDevice ? new QuorumDevice("qnetd", 5403, "", NOW_MS) : null,
                events,
                List.of(),
                unknown);
    }

    private Ring.Votes votes() {
        Map<Long, Long> ofMembers = members.stream().collect(Collectors.toMap(id -> id, _ -> 1L));
        return hasDevice
                ? new Ring.Votes(
                        5,
                        members.size() + 2,
                        3,
                        List.of("device_registered", "device_alive", "device_cast_vote"),
                        2,
                        ofMembers)
                : new Ring.Votes(3, members.size(), 2, List.of(), 0, ofMembers);
    }

    private Settings settings() {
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
        return new Settings(values);
    }

    private static String address(long node, int link) {
        return "10.9." + link + '.' + node;
    }
}
