package org.quorate.management.host;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.VoteInfo;
import org.quorate.config.cmap.CmapValue;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;

/** The machine's cluster engine, Quorate's or corosync. Each question has a connection of its own, as the engine is restarted in between. */
public final class RingEngine {
    private static final ConnectOptions OPTIONS =
            ConnectOptions.DEFAULT.withReconnect(ReconnectPolicy.NEVER).withCallTimeout(Duration.ofSeconds(15));

    private RingEngine() {}

    public static <T> T ask(Function<Cluster, T> question) throws Refusal {
        try (Cluster cluster = Cluster.connect(OPTIONS)) {
            return question.apply(cluster);
        } catch (ClusterException e) {
            throw new Refusal("corosync: " + e.getMessage());
        }
    }

    public static void tell(Consumer<Cluster> order) throws Refusal {
        boolean _ = ask(cluster -> {
            order.accept(cluster);
            return true;
        });
    }

    public static boolean isRunning() {
        try {
            return ask(Cluster::localNode) != 0;
        } catch (Refusal silent) {
            return false;
        }
    }

    /** Whether it runs without quorum. The mount says so too, but only when the file system has heard of it. */
    public static boolean lacksQuorum() throws Refusal {
        return isRunning() && !ask(cluster -> cluster.quorum().quorate());
    }

    /** The ids of the nodes in its ring. */
    public static List<Integer> members() throws Refusal {
        return ask(cluster -> cluster.quorum().nodes());
    }

    /** The listed nodes that are not in its ring. */
    public static List<ListedNode> absent(ClusterConf conf) throws Refusal {
        return without(conf, members());
    }

    /**
     * The listed nodes whose votes it does not count; use this together with numbers of votes. While a new ring synchronises, which a
     * quorum device can prolong, votes are those of the new ring but {@link #members} are those of the old one.
     */
    public static List<ListedNode> notCounted(ClusterConf conf) throws Refusal {
        return without(
                conf,
                ask(cluster -> counted(
                        cluster.quorum().nodes(), id -> cluster.votes().of(id).state())));
    }

    static List<Integer> counted(List<Integer> members, IntFunction<VoteInfo.State> state) {
        return members.stream()
                .filter(id -> state.apply(id) == VoteInfo.State.MEMBER)
                .toList();
    }

    private static List<ListedNode> without(ClusterConf conf, List<Integer> members) {
        return conf.nodes().stream()
                .filter(node -> !members.contains(node.id()))
                .toList();
    }

    /** The {@code config_version} that it runs with. */
    public static long version() throws Refusal {
        return ask(cluster -> cluster.configuration()
                .get("totem.config_version")
                .map(CmapValue::asLong)
                .orElse(0L));
    }
}
