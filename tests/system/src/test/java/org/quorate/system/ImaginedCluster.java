package org.quorate.system;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.LogLine;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;

/**
 * The facts of a cluster with two links that exists nowhere.
 *
 * @param isBroken then the last node's engine is dead, link 1 between the first two is lossy, and the second one's file system hangs
 * @param stem of the nodes' names, and of a line in their logs
 */
record ImaginedCluster(int size, boolean isBroken, String stem) {
    private static final long MINUTE_MS = 60_000;
    private static final long BEGIN_MS = System.currentTimeMillis();

    ClusterFacts facts() {
        List<Answer> answers = ids().map(id -> new Answer(id, stem + id, node(id), address(id, 0), "", 0))
                .toList();
        return new ClusterFacts(new Node(1, stem + 1, node(1)), answers, null);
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

    private Settings settings() {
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
        return new Settings(keys);
    }

    private NodeFacts node(long id) {
        List<Link> links = new ArrayList<>();
        List<Echo> echoes = new ArrayList<>();
        ids().filter(other -> other != id)
                .forEach(other -> List.of(0, 1).forEach(link -> {
                    long us = 150 + 37 * ((id + other) % 7) + 400L * link;
                    links.add(new Link(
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
                    echoes.add(new Echo(
                            other, link, 50, isBroken && link == 1 && id + other == 3 ? 38 : 50, us, 20, 1500, 1500));
                }));
        Tree.State mount =
                isDead(id) ? Tree.State.READ_ONLY : isBroken && id == 2 ? Tree.State.SILENT : Tree.State.WRITABLE;
        return new NodeFacts(
                id,
                stem + id,
                "1.0",
                System.currentTimeMillis(),
                new Conf("/etc/corosync/corosync.conf", BEGIN_MS - 900 * MINUTE_MS, settings(), "", Map.of(), "key"),
                isDead(id) ? null : ring(links),
                Stream.of(Program.FILES, Program.ENGINE)
                        .limit(isDead(id) ? 1 : 2)
                        .map(name -> new Program(name, 700, true, false, 300 * MINUTE_MS, 90_000, 0, 5000))
                        .toList(),
                List.of(new Unit(
                        Unit.ENGINE,
                        isDead(id) ? "failed" : "active",
                        3 * MINUTE_MS,
                        isDead(id) ? "signal" : "success",
                        0,
                        true,
                        false,
                        false,
                        "")),
                Stream.of(0, 1)
                        .map(link -> new Adapter(
                                "eth" + link, true, true, 1500, Map.of(address(id, link), 24), false, List.of(), ""))
                        .toList(),
                echoes,
                List.of(),
                List.of(),
                null,
                new Tree("/etc/pve", mount, settings(), Map.of(), Map.of(), "", false, false, 1_300_000, 52_000, 0),
                null,
                events(id),
                List.of(
                        new LogLine(
                                BEGIN_MS - 200 * MINUTE_MS,
                                "notice",
                                "Completed service synchronization, ready to provide service."),
                        new LogLine(BEGIN_MS - 90 * MINUTE_MS, "warning", "host: " + stem + " has no active links")),
                Map.of());
    }

    private Ring ring(List<Link> links) {
        List<Long> members = ids().filter(id -> !isDead(id)).toList();
        return new Ring(
                settings(),
                "1.2c",
                true,
                members,
                new Ring.Votes(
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
                Map.of(Ring.TREE_GROUP, members, Ring.STATUS_GROUP, members));
    }

    private List<Event> events(long id) {
        List<Event> events =
                new ArrayList<>(List.of(event(300, Event.Kind.STARTED, 0), event(299, Event.Kind.QUORATE, 0)));
        IntStream.range(0, 28)
                .forEach(step -> events.add(event(290 - 10 * step, Event.Kind.TOKEN_TIMES, 10 + (step * id) % 5)));
        events.add(event(18, Event.Kind.RELOADED, 0));
        if (isBroken && !isDead(id)) {
            events.add(event(4, Event.Kind.TOKEN_LATE, 2737));
            events.add(new Event(
                    BEGIN_MS - 3 * MINUTE_MS,
                    Event.Kind.RING,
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

    private static Event event(long minutesAgo, Event.Kind kind, long amount) {
        return new Event(BEGIN_MS - minutesAgo * MINUTE_MS, kind, 0, -1, amount, List.of(), List.of(), "", "");
    }
}
