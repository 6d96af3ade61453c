package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterMap;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Member;
import org.quorate.client.PeerLinks;
import org.quorate.client.Quorum;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.VoteInfo;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;

/** Asks the engine through corosync's services, so it may be Quorate or corosync. */
final class RingSource {
    private static final List<String> SECTIONS = List.of("totem.", "nodelist.", "quorum.");
    /** Beyond a ping interval, for knet looks at the time every 200 ms. */
    private static final int PING_SLACK_MS = 250;

    record Reading(Ring ring, long localId) {}

    private final Cluster cluster;
    private final ClusterMap statistics;

    private RingSource(Cluster cluster) {
        this.cluster = cluster;
        this.statistics = cluster.statistics();
    }

    /** Empty if no engine listens. */
    static Optional<Reading> read(Site site, Budget budget) throws IOException, InterruptedException {
        ConnectOptions options = ConnectOptions.DEFAULT
                .withReconnect(ReconnectPolicy.NEVER)
                .withConnectTimeout(Duration.ofMillis(1))
                .withCallTimeout(budget.left());
        Site.Practice practice = site.practice();
        try (Cluster cluster = practice == null ? Cluster.connect(options) : Cluster.connect(practice.sockets(), options)) {
            return Optional.of(new RingSource(cluster).read(budget));
        } catch (org.quorate.client.AccessDeniedException denied) {
            throw new IOException("the engine tells it only to root", denied);
        } catch (ClusterTimeoutException late) {
            throw new Budget.Late();
        } catch (ClusterUnavailableException none) {
            return Optional.empty();
        }
    }

    private Reading read(Budget budget) throws InterruptedException {
        long localId = Integer.toUnsignedLong(cluster.localNode());
        Settings settings = settings();
        List<Link> links = links(settings, localId);
        long sampledNanos = System.nanoTime();
        Quorum quorum = cluster.quorum();
        Ring.Votes votes = settings.text("quorum.provider").isEmpty() ? null : votes(quorum);
        Map<String, Long> counters = new TreeMap<>();
        for (String prefix : List.of("stats.srp.", "stats.knet.rejected.")) {
            statistics.entries(prefix).forEach((key, value) -> counters.put(key, value.asLong()));
        }
        List<Ring.Stall> stalls = stalls();
        List<Ring.Client> clients = clients();
        Map<String, List<Long>> groups = new TreeMap<>();
        for (String group : List.of(Ring.TREE_GROUP, Ring.STATUS_GROUP)) {
            groups.put(group, groupMembers(group));
        }
        Ring ring = new Ring(
                settings,
                quorum.ring().toString(),
                quorum.quorate(),
                unsigned(quorum.nodes().stream()),
                votes,
                listenOnThoseDown(links, settings, sampledNanos, budget),
                counters,
                stalls,
                clients,
                groups);
        return new Reading(ring, localId);
    }

    /** The original's names end with a zero byte, which belongs to them. */
    private List<Long> groupMembers(String group) {
        return unsigned(cluster.members(group + '\0').stream().map(Member::nodeId));
    }

    private static List<Long> unsigned(Stream<Integer> ids) {
        return ids.map(Integer::toUnsignedLong).distinct().sorted().toList();
    }

    private Settings settings() {
        Cmap copy = new Cmap();
        for (String section : SECTIONS) {
            cluster.configuration().entries(section).forEach(copy::set);
        }
        return ConfSource.settings(copy);
    }

    private Ring.Votes votes(Quorum quorum) {
        VoteInfo local = cluster.votes().local();
        Map<Long, Long> ofMembers = new TreeMap<>();
        for (int member : quorum.nodes()) {
            ofMembers.put(Integer.toUnsignedLong(member), (long) cluster.votes().of(member).votes());
        }
        return new Ring.Votes(
                local.highestExpected(),
                local.totalVotes(),
                local.quorum(),
                local.flags().stream().sorted().map(flag -> flag.name().toLowerCase(Locale.ROOT)).toList(),
                local.deviceVotes(),
                ofMembers);
    }

    private List<Link> links(Settings settings, long localId) {
        List<Link> links = new ArrayList<>();
        for (Settings.Listed node : settings.nodes()) {
            if (node.id() == localId || !settings.text("totem.transport").equals("knet")) {
                continue;
            }
            for (PeerLinks.Link link : cluster.administration().links((int) node.id()).links()) {
                String prefix = prefix(node.id(), link.number());
                links.add(new Link(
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

    /** If the other's pings arrive, only one direction is dead. That none does is known only after a whole interval. */
    private List<Link> listenOnThoseDown(List<Link> links, Settings settings, long sampledNanos, Budget budget)
            throws InterruptedException {
        long neededMs = links.stream()
                .filter(link -> !link.connected())
                .mapToLong(link -> settings.number("totem.interface." + link.link() + ".knet_ping_interval") + PING_SLACK_MS)
                .max()
                .orElse(0);
        long waitMs = neededMs - (System.nanoTime() - sampledNanos) / 1_000_000;
        int leftMs = budget.less(300).leftMs();
        Thread.sleep(Math.clamp(waitMs, 0, leftMs));
        return links.stream().map(link -> link.connected() ? link : again(link, waitMs <= leftMs)).toList();
    }

    private Link again(Link link, boolean hasWaited) {
        String prefix = prefix(link.node(), link.link());
        boolean heard = statistic(prefix + "rx_ping_packets") > link.pingsReceived();
        // one that gets pongs is coming up
        boolean answered = statistic(prefix + "rx_pong_packets") > link.pongsReceived();
        return new Link(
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
                !answered && (heard || hasWaited) ? heard : null);
    }

    private List<Ring.Stall> stalls() {
        SortedMap<String, CmapValue> all = statistics.entries("stats.schedmiss.");
        List<Ring.Stall> stalls = new ArrayList<>();
        all.forEach((key, value) -> {
            CmapValue delay = all.get(key.replace(".timestamp", ".delay"));
            if (key.endsWith(".timestamp") && delay != null) {
                stalls.add(new Ring.Stall(value.asLong(), (long) Double.parseDouble(delay.text())));
            }
        });
        return stalls;
    }

    private List<Ring.Client> clients() {
        // those of cpg, which alone get messages without end
        SortedMap<String, CmapValue> all = statistics.entries("stats.ipcs.service2.");
        List<Ring.Client> clients = new ArrayList<>();
        all.forEach((key, value) -> {
            CmapValue name = all.get(key.replace(".queued", ".procname"));
            if (key.endsWith(".queued") && value.asLong() > 0 && name != null) {
                clients.add(new Ring.Client(Long.parseLong(key.split("\\.")[3]), name.text(), value.asLong()));
            }
        });
        return clients.isEmpty() ? clients : clients.stream().filter(client -> !reads(client, all)).toList();
    }

    /** A client that is behind under load is not one that does not read. */
    private boolean reads(Ring.Client client, SortedMap<String, CmapValue> before) {
        java.util.concurrent.locks.LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
        return statistics.entries("stats.ipcs.service2." + client.pid() + '.').entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(".sent"))
                .anyMatch(entry -> !entry.getValue().equals(before.get(entry.getKey())));
    }
}
