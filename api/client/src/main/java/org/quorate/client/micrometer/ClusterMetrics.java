package org.quorate.client.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.Subscription;

/**
 * Publishes the quorum, token and link statistics of a {@link Cluster}'s node as Micrometer meters.
 *
 * <pre>{@code
 * ClusterMetrics metrics = new ClusterMetrics(cluster);
 * metrics.bindTo(registry);
 * }</pre>
 *
 * <p>A meter queries the node each time it is read. While the node does not respond, gauges are NaN and counters keep
 * their last value.
 */
public final class ClusterMetrics implements MeterBinder, AutoCloseable {
    private static final String SRP = "stats.srp.";
    private static final Pattern LINK = Pattern.compile("(stats\\.knet\\.node(\\d+)\\.link(\\d)\\.)connected");

    private final Cluster cluster;
    private final Tags tags;
    private final Queue<Binding> bindings = new ConcurrentLinkedQueue<>();

    /** Creates meters without additional tags. */
    public ClusterMetrics(Cluster cluster) {
        this(cluster, Tags.empty());
    }

    /** Creates meters that all carry the given tags, for example to distinguish several nodes in one registry. */
    public ClusterMetrics(Cluster cluster, Tags tags) {
        this.cluster = cluster;
        this.tags = tags;
    }

    /**
     * Registers the meters. The meters of a link that is configured later are added at the next ring change.
     *
     * @throws ClusterException if the node does not respond
     */
    @Override
    public void bindTo(MeterRegistry registry) {
        Binding binding = new Binding(registry);
        bindings.add(binding);
        binding.addRing();
        binding.addLinks();
        binding.subscription = cluster.watchQuorum(_ -> binding.addLinks());
    }

    /** Removes the meters from their registries. The cluster stays open. */
    @Override
    public void close() {
        for (Binding binding = bindings.poll(); binding != null; binding = bindings.poll()) {
            binding.close();
        }
    }

    private double statistic(String key) {
        return cluster.statistics()
                .get(key)
                .map(value -> (double) value.asLong())
                .orElse(Double.NaN);
    }

    private static double orUnknown(DoubleSupplier question) {
        try {
            return question.getAsDouble();
        } catch (ClusterException unanswered) {
            return Double.NaN;
        }
    }

    /** The meters in one registry. */
    private final class Binding {
        private final MeterRegistry registry;
        private final Set<Meter> meters = ConcurrentHashMap.newKeySet();
        private final Set<String> links = ConcurrentHashMap.newKeySet();
        private volatile @Nullable Subscription subscription;
        private volatile boolean closed;

        Binding(MeterRegistry registry) {
            this.registry = registry;
        }

        void addRing() {
            gauge("quorate.has.quorum", tags, () -> cluster.quorum().quorate() ? 1 : 0);
            gauge("quorate.members", tags, () -> cluster.quorum().nodes().size());
            gauge(
                    "quorate.votes",
                    tags.and("type", "expected"),
                    () -> cluster.votes().local().highestExpected());
            gauge(
                    "quorate.votes",
                    tags.and("type", "present"),
                    () -> cluster.votes().local().totalVotes());
            gauge(
                    "quorate.votes",
                    tags.and("type", "needed"),
                    () -> cluster.votes().local().quorum());
            time("quorate.token.rotation", tags, TimeUnit.MILLISECONDS, () -> statistic(SRP + "mtt_rx_token"));
            for (String state : List.of("operational", "gather", "commit", "recovery")) {
                counter("quorate.token.losses", tags.and("state", state), SRP + state + "_token_lost");
            }
            counter("quorate.rings.formed", tags, SRP + "operational_entered");
            counter("quorate.messages.sent", tags, SRP + "mcast_tx");
            counter("quorate.messages.received", tags, SRP + "mcast_rx");
            counter("quorate.retransmissions", tags, SRP + "mcast_retx");
        }

        void addLinks() {
            String own = Integer.toUnsignedString(cluster.localNode());
            for (String key : cluster.statistics().entries("stats.knet.node").keySet()) {
                Matcher link = LINK.matcher(key);
                if (link.matches() && !link.group(2).equals(own) && links.add(key)) {
                    addLink(link.group(1), tags.and("peer_id", link.group(2), "link", link.group(3)));
                }
            }
        }

        private void addLink(String prefix, Tags link) {
            DoubleSupplier up = () -> statistic(prefix + "connected");
            gauge("quorate.link.up", link, up);
            time(
                    "quorate.link.latency",
                    link,
                    TimeUnit.MICROSECONDS,
                    () -> up.getAsDouble() == 1 ? statistic(prefix + "latency_ave") : Double.NaN);
            counter("quorate.link.downs", link, prefix + "down_count");
            counter("quorate.link.pings.sent", link, prefix + "tx_ping_packets");
            counter("quorate.link.pongs.received", link, prefix + "rx_pong_packets");
        }

        private void gauge(String name, Tags all, DoubleSupplier value) {
            keep(Gauge.builder(name, () -> orUnknown(value)).tags(all).register(registry));
        }

        private void time(String name, Tags all, TimeUnit unit, DoubleSupplier value) {
            keep(TimeGauge.builder(name, () -> orUnknown(value), unit).tags(all).register(registry));
        }

        private void counter(String name, Tags all, String key) {
            AtomicLong last = new AtomicLong();
            // NaN would corrupt the sums of registries that publish deltas.
            keep(FunctionCounter.builder(name, cluster, _ -> {
                        double count = orUnknown(() -> statistic(key));
                        if (!Double.isNaN(count)) {
                            last.set((long) count);
                        }
                        return last.doubleValue();
                    })
                    .tags(all)
                    .register(registry));
        }

        private void keep(Meter meter) {
            meters.add(meter);
            if (closed) {
                registry.remove(meter);
            }
        }

        void close() {
            closed = true;
            Subscription watching = subscription;
            if (watching != null) {
                watching.close();
            }
            meters.forEach(registry::remove);
        }
    }
}
