package org.quorate.diagnosis.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterMap;
import org.quorate.client.Member;
import org.quorate.client.PeerLinks;
import org.quorate.client.Quorum;
import org.quorate.client.VoteInfo;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.RingFacts;

/** Reads the running configuration, the membership, the votes and the links from corosync. */
final class RingProbe {
    private static final List<String> SECTIONS = List.of("totem.", "nodelist.", "quorum.");
    /** The time to wait in addition to a ping interval, because knet checks its timers only every 200 ms. */
    private static final int PING_SLACK_MS = 250;

    record Reading(RingFacts ring, long localId) {
        RingFacts with(CorosyncStatisticsProbe.Counters counters, List<RingFacts.Client> clients) {
            return new RingFacts(
                    ring.settings(),
                    ring.id(),
                    ring.quorate(),
                    ring.members(),
                    ring.votes(),
                    ring.links(),
                    counters.values(),
                    counters.stalls(),
                    clients,
                    ring.groups());
        }
    }

    private final Cluster cluster;
    private final ClusterMap statistics;

    private RingProbe(Cluster cluster) {
        this.cluster = cluster;
        this.statistics = cluster.statistics();
    }

    /**
     * Reads everything except the statistics that {@link CorosyncStatisticsProbe} provides.
     *
     * @param firstLook receives the ring as it is before the wait for pings on the links that are down
     */
    static Reading read(Cluster cluster, ProbeDeadline probeDeadline, Consumer<RingFacts> firstLook)
            throws InterruptedException {
        return new RingProbe(cluster).read(probeDeadline, firstLook);
    }

    private Reading read(ProbeDeadline probeDeadline, Consumer<RingFacts> firstLook) throws InterruptedException {
        long localId = Integer.toUnsignedLong(cluster.localNode());
        CorosyncSettings settings = settings();
        List<LinkFacts> links = links(settings, localId);
        long sampledNanos = System.nanoTime();
        Quorum quorum = cluster.quorum();
        RingFacts.Votes votes = settings.text("quorum.provider").isEmpty() ? null : votes(quorum);
        Map<String, List<Long>> groups = new TreeMap<>();
        for (String group : List.of(RingFacts.TREE_GROUP, RingFacts.STATUS_GROUP)) {
            groups.put(group, groupMembers(group));
        }
        Function<List<LinkFacts>, RingFacts> ringWith = itsLinks -> new RingFacts(
                settings,
                quorum.ring().toString(),
                quorum.quorate(),
                unsigned(quorum.nodes().stream()),
                votes,
                itsLinks,
                Map.of(),
                List.of(),
                List.of(),
                groups);
        firstLook.accept(ringWith.apply(links));
        return new Reading(ringWith.apply(listenOnThoseDown(links, settings, sampledNanos, probeDeadline)), localId);
    }

    /** Returns the member nodes of a process group. The group names of pmxcfs include a trailing zero byte. */
    private List<Long> groupMembers(String group) {
        return unsigned(cluster.members(group + '\0').stream().map(Member::nodeId));
    }

    private static List<Long> unsigned(Stream<Integer> ids) {
        return ids.map(Integer::toUnsignedLong).distinct().sorted().toList();
    }

    private CorosyncSettings settings() {
        Cmap copy = new Cmap();
        for (String section : SECTIONS) {
            cluster.configuration().entries(section).forEach(copy::set);
        }
        return ConfigFileProbe.settings(copy);
    }

    private RingFacts.Votes votes(Quorum quorum) {
        VoteInfo local = cluster.votes().local();
        Map<Long, Long> ofMembers = new TreeMap<>();
        for (int member : quorum.nodes()) {
            ofMembers.put(Integer.toUnsignedLong(member), (long)
                    cluster.votes().of(member).votes());
        }
        return new RingFacts.Votes(
                local.highestExpected(),
                local.totalVotes(),
                local.quorum(),
                local.flags().stream()
                        .sorted()
                        .map(flag -> flag.name().toLowerCase(Locale.ROOT))
                        .toList(),
                local.deviceVotes(),
                ofMembers);
    }

    private List<LinkFacts> links(CorosyncSettings settings, long localId) {
        List<LinkFacts> links = new ArrayList<>();
        for (CorosyncSettings.ConfiguredNode node : settings.nodes()) {
            if (node.id() == localId || !settings.text("totem.transport").equals("knet")) {
                continue;
            }
            for (PeerLinks.Link link :
                    cluster.administration().links((int) node.id()).links()) {
                String prefix = prefix(node.id(), link.number());
                links.add(new LinkFacts(
                        node.id(),
                        link.number(),
                        link.source().split("%")[0],
                        link.destination().split("%")[0],
                        link.connected(),
                        link.mtu(),
                        statistic(prefix + "latency_ave"),
                        statistic(prefix + "down_count"),
                        statistic(prefix + "tx_ping_packets"),
                        statistic(prefix + "rx_pong_packets"),
                        statistic(prefix + "rx_ping_packets"),
                        null));
            }
        }
        return links;
    }

    private static String prefix(long node, int link) {
        return "stats.knet.node" + node + ".link" + link + '.';
    }

    private long statistic(String key) {
        return statistics.get(key).map(CmapValue::asLong).orElse(0L);
    }

    /**
     * Watches the links that are down for incoming pings. If the other node's pings arrive, only one direction is
     * broken. It takes a full ping interval to be sure that none arrive.
     */
    private List<LinkFacts> listenOnThoseDown(
            List<LinkFacts> links, CorosyncSettings settings, long sampledNanos, ProbeDeadline probeDeadline)
            throws InterruptedException {
        long neededMs = links.stream()
                .filter(link -> !link.connected())
                .mapToLong(link ->
                        settings.number("totem.interface." + link.link() + ".knet_ping_interval") + PING_SLACK_MS)
                .max()
                .orElse(0);
        long waitMs = neededMs - (System.nanoTime() - sampledNanos) / 1_000_000;
        int leftMs = probeDeadline.less(300).leftMs();
        Thread.sleep(Math.clamp(waitMs, 0, leftMs));
        return links.stream()
                .map(link -> link.connected() ? link : again(link, waitMs <= leftMs))
                .toList();
    }

    private LinkFacts again(LinkFacts link, boolean hasWaited) {
        String prefix = prefix(link.node(), link.link());
        boolean heard = statistic(prefix + "rx_ping_packets") > link.pingsReceived();
        // A link that receives pongs is coming up.
        boolean answered = statistic(prefix + "rx_pong_packets") > link.pongsReceived();
        return new LinkFacts(
                link.node(),
                link.link(),
                link.local(),
                link.remote(),
                statistic(prefix + "connected") != 0,
                link.mtu(),
                link.latencyUs(),
                link.downCount(),
                link.pingsSent(),
                link.pongsReceived(),
                link.pingsReceived(),
                (!answered && (heard || hasWaited)) ? heard : null);
    }
}
