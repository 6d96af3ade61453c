package org.quorate.engine;

import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.Subsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Member;

/**
 * Names once what may be the cause when a member stays out of the ring. Over bare UDP nothing else tells: there are no links that go up and
 * down, and who has another multicast address hears nobody.
 */
final class UnheardMembers {
    /** Longer than a restart takes. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private final int localNodeId;
    private final boolean toGroup;
    private final IntPredicate isInRing;
    private final Log log;
    private final Timer timer;
    /** Missing at the last look; told of if still missing at the next. */
    private final Set<Integer> missing = new HashSet<>();

    private final Set<Integer> told = new HashSet<>();
    private ClusterConfiguration configuration;

    UnheardMembers(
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
                told.remove(id);
            } else if (!missing.add(id) && told.add(id)) {
                tell(member);
            }
        }
        timer.start(PATIENCE_NANOS);
    }

    private void tell(Member member) {
        int port = configuration.knet().links().getFirst().port();
        log.log(
                Subsystem.TOTEM,
                Level.WARNING,
                "node %s (%s) has not been in the ring for %d s: it is down or cut off, or a firewall drops UDP port %d%s",
                Integer.toUnsignedString(member.nodeId()),
                member.address(0).map(Object::toString).orElse("no address"),
                PATIENCE_NANOS / 1_000_000_000L,
                port,
                toGroup
                        ? " or multicast, or its cluster_name, from which the multicast address is made, is not "
                                + configuration.clusterName()
                        : "; allow that in both directions on both machines");
    }
}
