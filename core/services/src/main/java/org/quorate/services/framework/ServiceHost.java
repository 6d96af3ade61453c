package org.quorate.services.framework;

import org.quorate.base.RingId;
import org.quorate.base.StatusCode;

/** The operations that the services need from their node, other than sending messages. */
public interface ServiceHost {
    /**
     * Reports that a synchronisation is complete, so that systemd can be notified and clients may connect.
     *
     * @param ringId the ring that was synchronised; recovery may deliver its last messages while the next ring is being
     *     formed
     */
    void onReady(RingId ringId);

    /**
     * Requests a clean shutdown: the services are unloaded with {@link ServiceEngines#stopNext}, a leave message is sent, and
     * the process exits with this status.
     */
    void requestShutdown(int exitStatus);

    /**
     * Exits immediately, without a leave message. This happens with exit status 255 when another node kills this one
     * (spec 30 §6.4).
     */
    void exitNow(int exitStatus, String where);

    /** Reports that a service is loaded. Its clients may be served after the first synchronisation. */
    void onServiceLoaded(ServiceId service);

    /**
     * Reports that a service is about to be unloaded. Its clients are disconnected before this returns (spec 30 §1.10).
     */
    void onServiceUnloading(ServiceId service);

    /** Asks totem to form a new membership, because {@code runtime.force_gather} was set (spec 30 §7.3). */
    void forceGather();

    /** Returns the leases of {@code totem.silence_timeout}, always as the same object. */
    default MemberLeases leases() {
        return MemberLeases.NONE;
    }

    /** Closes and reopens the log files, for log rotation. */
    void reopenLogFiles();

    /** Returns the stored expected-votes tracking barrier, or 0 if there is none (spec 30 §4.9). */
    int loadExpectedVotesTracking();

    /** Makes the expected-votes tracking barrier durable (spec 30 §4.9). */
    void storeExpectedVotesTracking(int barrier);

    /**
     * Rereads this node's corosync.conf at this point in the message order, and applies it either completely or not at
     * all (spec 30 §6.2 steps 2 and 4 to 7, docs/reference/differences.md 10). The caller maintains
     * {@code config.reload_in_progress}, {@code config.totemconfig_reload_in_progress} and
     * {@code config.reload_status}.
     *
     * @return {@link StatusCode#OK} or {@link StatusCode#INVALID_PARAM}, in which case the errors are logged; or
     *     {@link StatusCode#TRY_AGAIN} if the files have not arrived yet, and the call must be repeated
     */
    ReloadResult reloadConfiguration();

    /** Switches sending to the crypto configuration loaded by the last reload (spec 10 §4.9 phase 1). */
    void activateCrypto();

    /** Forgets the previous crypto configuration (phase 2). */
    void cleanUpCrypto();

    /** The outcome of a reload on this node. */
    record ReloadResult(StatusCode status, boolean cryptoChanged) {}
}
