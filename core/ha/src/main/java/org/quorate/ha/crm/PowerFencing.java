package org.quorate.ha.crm;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.QuorumRelaxation;

/**
 * Switches off a node of which nothing else proves that it runs no service. Success is recorded like the operator's confirmation. No
 * node is ever switched on.
 */
final class PowerFencing {
    /** With two_node, both sides fence. The node with the first name is spared for this long, so that it wins. */
    static final int TWO_NODE_DELAY_SECONDS = 10;

    private static final long RETRY_MILLIS = 15_000;

    private static final class Attempt {
        long notBefore;

        @Nullable
        Supplier<Optional<Machine.PowerOutcome>> outcome;

        /** The timestamp of the node's lrm_status before the agent ran. Another one shows that the node has been back. */
        long lrmTimestamp;

        boolean hasFailed;
    }

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LeaseMode leases;
    private final Map<String, Attempt> attempts = new HashMap<>();

    PowerFencing(HaEnvironment env, PartitionAuthority authority, LeaseMode leases) {
        this.env = env;
        this.authority = authority;
        this.leases = leases;
    }

    /** Returns whether an agent runs for the node, which must not be given its services back meanwhile. */
    boolean isBusyWith(String node) {
        Attempt attempt = attempts.get(node);
        return attempt != null
                && attempt.outcome != null
                && attempt.outcome.get().isEmpty();
    }

    void forget(String node) {
        attempts.remove(node);
    }

    /**
     * Takes the next step for a node that waits for a proof.
     *
     * @return what the node waits for now, which is {@code wait} if it cannot be switched off
     * @throws HaException if a file or the votes cannot be read
     */
    FenceWait advance(String node, FenceWait wait) {
        Attempt attempt = attempts.get(node);
        if (attempt != null && attempt.outcome != null) {
            return collect(node, attempt, attempt.outcome.get());
        }
        FenceDevice device = env.store().readFenceDevices().get(node);
        if (device == null || env.view().members().getOrDefault(node, false) || mayBeHeard(node)) {
            return wait;
        }
        VoteStatus votes = env.view().votes();
        boolean isDuel =
                votes.relaxation() == QuorumRelaxation.TWO_NODE && env.view().isQuorate();
        if (!isDuel && !authority.isHeld(votes)) {
            return wait;
        }
        long now = env.clock().monotonicMillis();
        if (attempt == null) {
            attempt = new Attempt();
            boolean isSpared = isDuel && node.compareTo(env.node()) < 0;
            attempt.notBefore = now + 1000L * device.delaySeconds().orElse(isSpared ? TWO_NODE_DELAY_SECONDS : 0);
            attempts.put(node, attempt);
        }
        if (now >= attempt.notBefore) {
            env.log().notice("switching node '" + node + "' off with " + device.agent());
            attempt.lrmTimestamp = env.store().readLrmStatus(node).timestamp();
            attempt.outcome = env.machine().switchOff(device);
        }
        return attempt.hasFailed ? FenceWait.POWER_FAILED : FenceWait.POWER;
    }

    private boolean mayBeHeard(String node) {
        return leases.guard().isEmpty() ? leases.isOn() : leases.isHeard(node);
    }

    private FenceWait collect(String node, Attempt attempt, Optional<Machine.PowerOutcome> outcome) {
        if (outcome.isPresent()) {
            String failure = outcome.get().failure();
            if (failure.isEmpty()) {
                env.store().confirmOff(node, "fence device", attempt.lrmTimestamp);
                env.log().notice("the fence device reports that node '" + node + "' is off");
                env.event(
                        HaEvent.Kind.POWERED_OFF, "", node, "Node " + node + " was switched off by its fence device.");
            } else {
                env.log().error("unable to switch node '" + node + "' off - " + failure);
            }
            attempt.hasFailed = !failure.isEmpty();
            attempt.outcome = null;
            attempt.notBefore = env.clock().monotonicMillis() + RETRY_MILLIS;
        }
        return attempt.hasFailed ? FenceWait.POWER_FAILED : FenceWait.POWER;
    }
}
