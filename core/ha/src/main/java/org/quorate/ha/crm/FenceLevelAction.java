package org.quorate.ha.crm;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Machine.PowerOutcome;

/**
 * One action on all devices of a level at the same time. A node with two power supplies survives if one outlet is back on before the other
 * is off, so answers from different times prove nothing.
 *
 * @param lrmTimestamp that of the node's lrm_status before the agents ran; another one shows that the node has been back
 */
record FenceLevelAction(
        FenceTopology.Level level,
        long lrmTimestamp,
        long beganAtMillis,
        List<Supplier<Optional<PowerOutcome>>> agents) {
    static FenceLevelAction begin(
            HaEnvironment env,
            FenceTopology.Level level,
            Function<FenceDevice, Supplier<Optional<PowerOutcome>>> action) {
        return new FenceLevelAction(
                level,
                env.store().readLrmTimestamp(level.node()),
                env.clock().monotonicMillis(),
                level.devices().stream().map(action).toList());
    }

    boolean hasEnded() {
        return agents.stream().allMatch(agent -> agent.get().isPresent());
    }

    /** Returns the answer of one device, once the call has ended. */
    PowerOutcome outcomeOf(FenceDevice device) {
        return agents.get(level.devices().indexOf(device)).get().orElseThrow();
    }

    /** Returns whether every device has reported that its power is off. */
    boolean isOff() {
        return agents.stream().allMatch(agent -> agent.get().equals(Optional.of(PowerOutcome.OFF)));
    }
}
