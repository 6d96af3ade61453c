package org.quorate.ha.spi;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.quorate.ha.HaException;
import org.quorate.ha.config.Resource;

/**
 * Starts, stops and moves the services of this node. The LRM's thread and its workers call it concurrently. The methods block until they
 * are done, and throw {@link HaException} if they fail. After a start or a stop, only {@link #running} decides whether it succeeded.
 */
public interface ResourceDriver {
    /** Returns whether this node can run services of the type, such as {@code vm}. */
    boolean supports(String type);

    /** Returns those of the services that run on this node, or are starting or stopping. All are of supported types. */
    Set<String> running(Collection<String> sids);

    void start(String sid);

    /** Starts a service with its fencing token, which is 0 if it has none. */
    default void start(String sid, long token) {
        start(sid);
    }

    /** Takes note of the managed host services. This precedes each {@link #block}. */
    default void define(Collection<Resource> resources) {}

    /** Runs the health checks of a service that runs, and returns why one has failed. */
    default Optional<String> check(Resource resource) {
        return Optional.empty();
    }

    /** Notes that the running service is to stay here, so that the operator may restart it in place. */
    default void retain(String sid) {}

    /**
     * Removes the lock that a failed migration has left on a guest of this node, and returns the kind of any other lock that no task
     * holds. It does not fail.
     */
    default Optional<String> inspectLock(String sid) {
        return Optional.empty();
    }

    /**
     * Looks for a reason not to restart a guest that fails its check.
     *
     * @param formerIo the {@link GuestActivity#io} of the last look. The guest's storage is tested only if that has not changed.
     */
    default GuestActivity activity(Resource resource, long formerIo) {
        return GuestActivity.braked("its I/O cannot be seen");
    }

    /** Returns whether the last {@link #running} found only a part of the service, such as a mount. It needs a stop, but is not up. */
    default boolean isDegraded(String sid) {
        return false;
    }

    /** Returns whether an operator or a package upgrade is restarting the service. Its failed checks do not count meanwhile. */
    default boolean isRestarting(String sid) {
        return false;
    }

    /**
     * Returns why a host service could not work on this node now, whether or not it runs here. This only guides the placement. The LRM's
     * thread calls it up to twice a second, so it must be cheap and must not block.
     */
    default Optional<String> obstacle(Resource resource) {
        return Optional.empty();
    }

    /**
     * Stops the service.
     *
     * @param timeoutSeconds after this time the stop is forced; without one, the service's default holds
     */
    void stop(String sid, OptionalInt timeoutSeconds);

    /**
     * Moves a guest with its configuration file, and stops it first unless the move is live. Units are moved by {@link #stop} instead.
     *
     * @param options further parameters for Proxmox's migration. A master of Proxmox VE may give some that Quorate does not know.
     * @return whether the configuration file has left this node
     */
    default boolean move(String sid, String target, boolean live, Map<String, String> options) {
        throw new HaException(sid + " has no configuration file to move; it is stopped here and started on " + target);
    }

    /** Returns why Proxmox would refuse to move the guest. This precedes each {@link #move}, which may stop the guest for nothing. */
    default Optional<String> moveRefusal(String sid, String target, boolean live) {
        return Optional.empty();
    }

    /**
     * Ensures that exactly these units can be started only through {@link #start}, also after a reboot, and frees all others without
     * stopping them. This is called in every round, mostly with the same set.
     */
    void block(Set<String> unitSids);
}
