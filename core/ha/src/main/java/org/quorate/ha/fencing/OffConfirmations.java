package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.OffConfirmation;

/** Decides for one daemon which confirmations that a node is off still hold. */
final class OffConfirmations {
    private final HaEnvironment env;
    private final LeaseMode leases;

    /** The first timestamp that was seen of each observer's lrm_status. Only a later file tells the observer's present boot. */
    private final Map<String, Long> firstSeen = new HashMap<>();

    OffConfirmations(HaEnvironment env, LeaseMode leases) {
        this.env = env;
        this.leases = leases;
    }

    /**
     * Returns the node's confirmation, unless the node has given a sign of life since, or may have done so unnoticed.
     *
     * @throws HaException if a file cannot be read
     */
    Optional<OffConfirmation> of(String node) {
        return Optional.ofNullable(env.store().readConfirmations().get(node))
                .filter(confirmation ->
                        !isAlive(node) && isSilentSince(node, confirmation) && hasObserver(confirmation));
    }

    /**
     * Returns whether the node has written nothing since. It may have booted, started its services, and been cut off again between two
     * rounds of the master. The newest report that this daemon remembers counts too, because an old confirmation can come back from a
     * backup together with the lrm_status that it names.
     */
    private boolean isSilentSince(String node, OffConfirmation confirmation) {
        long newest = env.store().readLrmStatus(node).timestamp();
        return confirmation.lrmTimestamp() == env.store().readLrmTimestamp(node)
                && (newest == confirmation.lrmTimestamp() || newest < confirmation.timestamp());
    }

    /**
     * Returns whether the machine is in the ring or its guard answers. A machine that was renamed has left under its old name, but may
     * still run that name's services. It keeps its boot id and its node id.
     */
    private boolean isAlive(String node) {
        if (env.view().members().containsKey(node)) {
            return env.view().isPresent(node) || leases.isHeard(node);
        }
        GuardReport last = env.store().readLrmStatus(node).guard();
        if (last == null) {
            return false;
        }
        return env.view().members().keySet().stream()
                .filter(member -> env.view().isPresent(member) || leases.isHeard(member))
                .anyMatch(member -> {
                    GuardReport own = env.store().readLrmStatus(member).guard();
                    return own == null
                            ? last.lease() != null
                                    && leases.idOf(member)
                                            .equals(OptionalInt.of(last.lease().nodeId()))
                            : !last.boot().isEmpty() && own.boot().equals(last.boot());
                });
    }

    /**
     * Returns whether a node that saw the confirmation has been up ever since. With two_node, B is confirmed off, and later A is switched
     * off. B boots alone and starts the services. If A then boots while the two are cut apart, its files still say that B is off. A
     * confirmation of an earlier release names no observers, and must be younger than this boot.
     */
    private boolean hasObserver(OffConfirmation confirmation) {
        if (confirmation.observers().isEmpty()) {
            return confirmation.timestamp()
                    >= env.clock().epochSeconds() - env.clock().monotonicMillis() / 1000;
        }
        return env.machine().bootId().equals(confirmation.observers().get(env.node()))
                || confirmation.observers().entrySet().stream()
                        .anyMatch(observer -> isStillUp(observer.getKey(), observer.getValue()));
    }

    private boolean isStillUp(String observer, String boot) {
        if (observer.equals(env.node()) || !env.view().isPresent(observer)) {
            firstSeen.remove(observer);
            return false;
        }
        LrmStatus status = env.store().readLrmStatus(observer);
        // An observer that has just rebooted still has the file of its former boot, so only a new write counts.
        return firstSeen.computeIfAbsent(observer, _ -> status.timestamp()) != status.timestamp()
                && status.guard() != null
                && status.guard().boot().equals(boot);
    }
}
