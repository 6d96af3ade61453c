package org.quorate.ha.spi;

import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.config.FenceDevice;

/** What the daemons need from their machine apart from services. The defaults describe a physical machine that can do nothing. */
public interface Machine {
    Machine PLAIN = new Machine() {};

    /**
     * How the work of a fence agent has ended.
     *
     * @param failure empty if the device has confirmed that the node is off
     * @param isUnsuitable whether the agent was refused, because it cannot prove that a node is off
     */
    record PowerOutcome(String failure, boolean isUnsuitable) {
        public static final PowerOutcome OFF = new PowerOutcome("");

        public static final PowerOutcome ON = new PowerOutcome("the device reports that the node is on");

        public PowerOutcome(String failure) {
            this(failure, false);
        }
    }

    /** Returns an id that differs from boot to boot, or an empty text if the machine takes no part in a shutdown of the cluster. */
    default String bootId() {
        return "";
    }

    /** Returns whether a hypervisor can stop the clock and the watchdog together. */
    default boolean isVirtual() {
        return false;
    }

    /** Returns whether the node is about to go back to a manager that knows nothing of leases. */
    default boolean isLeavingLeases() {
        return false;
    }

    /** Returns a new random secret, as one line of text. */
    default String newSecret() {
        throw new HaException("this machine cannot generate a key");
    }

    /** Returns the shared storage that each of these services is known to use. It does not block. */
    default SortedMap<String, String> sharedStorageOf(Set<String> sids) {
        return Collections.emptySortedMap();
    }

    /** Begins to switch another node off. The outcome is empty until the agent has ended. */
    default Supplier<Optional<PowerOutcome>> switchOff(FenceDevice device) {
        return () -> Optional.of(new PowerOutcome("this machine cannot run fence agents"));
    }

    /** Returns for how many milliseconds an agent that {@link #switchOff} has begun can still cut the power. */
    default long switchOffMillis(FenceDevice device) {
        return 0;
    }

    /** Begins to ask for the power of a node. The outcome is empty until the agent has ended. */
    default Supplier<Optional<PowerOutcome>> queryPower(FenceDevice device) {
        return () -> Optional.of(new PowerOutcome("this machine cannot run fence agents"));
    }

    /** Returns the timeout in seconds of the shutdown of the cluster in which this machine takes part. That needs no quorum. */
    default OptionalInt shutdownTimeout() {
        return OptionalInt.empty();
    }

    /**
     * Has the machine power off when its manager and those of the other nodes have ended, or at the timeout. A deadline of 0 is none.
     *
     * @throws HaException if that is refused
     */
    default void joinShutdown(int timeoutSeconds, int deadlineSeconds) {
        throw new HaException("this machine cannot power itself off");
    }
}
