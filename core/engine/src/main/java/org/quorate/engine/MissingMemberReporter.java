package org.quorate.engine;

import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Member;

/**
 * Logs the possible causes, once, when a member stays out of the ring. With plain UDP there is no other sign of the
 * problem: there are no links that go up and down, and a node with a different multicast address receives nothing.
 */
final class MissingMemberReporter {
    /** The interval between checks. It is longer than a restart takes. */
    private static final long CHECK_INTERVAL_NANOS = 30_000_000_000L;

    private final int localNodeId;
    private final boolean toGroup;
    private final IntPredicate isInRing;
    private final Log log;
    private final Timer timer;
    /** The nodes that were missing at the last check. They are logged if they are still missing at the next. */
    private final Set<Integer> missing = new HashSet<>();

    private final Set<Integer> reported = new HashSet<>();
    private ClusterConfiguration configuration;

    MissingMemberReporter(
            int localNodeId,
            boolean toGroup,
            ClusterConfiguration configuration,
            IntPredicate isInRing,
            Timers timers,
            Log log) {
        this.localNodeId = localNodeId;
        this.toGroup = toGroup;
        this.configuration = configuration;
        this.isInRing = isInRing;
        this.log = log;
        this.timer = timers.create("unheard members", this::look);
        look();
    }

    void update(ClusterConfiguration next) {
        configuration = next;
    }

    void stop() {
        timer.cancel();
    }

    private void look() {
        for (Member member : configuration.members()) {
            int id = member.nodeId();
            if (id == localNodeId || isInRing.test(id)) {
                missing.remove(id);
                reported.remove(id);
            } else if (!missing.add(id) && reported.add(id)) {
                report(member);
            }
        }
        timer.start(CHECK_INTERVAL_NANOS);
    }

    private void report(Member member) {
        int port = configuration.knet().links().getFirst().port();
        log.log(
                LogSubsystem.TOTEM,
                Level.WARNING,
                "node %s (%s) has not been in the ring for %d s: it is down or unreachable, or a firewall drops UDP port %d%s",
                Integer.toUnsignedString(member.nodeId()),
                member.address(0).map(Object::toString).orElse("no address"),
                CHECK_INTERVAL_NANOS / 1_000_000_000L,
                port,
                toGroup
                        ? " or multicast, or its cluster_name, from which the multicast address is made, is not "
                                + configuration.clusterName()
                        : "; allow that in both directions on both machines");
    }
}
