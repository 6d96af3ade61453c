package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.MERGE_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_RETRANSMIT_MS;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.TotemParameters;

/**
 * Holds the timers of the ring (spec 20 §9.1). A period is read when its timer is started, so a changed value applies
 * from the next start.
 */
final class RingTimers {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int STATISTICS_MS = 1500;

    /** The callbacks for expired timers. */
    interface ExpiryHandler {
        void onTokenLoss();

        void onTokenWarning();

        void onTokenRetransmit();

        void onHold();

        void onMerge();

        void onJoin();

        void onJoinDelay();

        void onConsensus();

        void onHeartbeat();

        void onDivergence();

        void onStatistics();
    }

    private final RingState ring;
    private final Timers timers;
    private final Timer tokenLoss;
    private final Timer tokenWarning;
    private final Timer tokenRetransmit;
    private final Timer hold;
    private final Timer merge;
    private final Timer join;
    private final Timer joinDelay;
    private final Timer consensus;
    private final Timer heartbeat;
    private final Timer divergence;
    private final Timer statistics;

    /** The time at which the token timeout expires. */
    private long tokenDeadlineNanos;

    RingTimers(Timers timers, RingState ring, ExpiryHandler expiryHandler) {
        this.ring = ring;
        this.timers = timers;
        tokenLoss = timers.create("token loss", expiryHandler::onTokenLoss);
        tokenWarning = timers.create("token warning", expiryHandler::onTokenWarning);
        tokenRetransmit = timers.create("token retransmit", expiryHandler::onTokenRetransmit);
        hold = timers.create("token hold", expiryHandler::onHold);
        merge = timers.create("merge detect", expiryHandler::onMerge);
        join = timers.create("join", expiryHandler::onJoin);
        joinDelay = timers.create("send join delay", expiryHandler::onJoinDelay);
        consensus = timers.create("consensus", expiryHandler::onConsensus);
        heartbeat = timers.create("heartbeat", expiryHandler::onHeartbeat);
        divergence = timers.create("recovery divergence", expiryHandler::onDivergence);
        statistics = timers.create("ring statistics", expiryHandler::onStatistics);
    }

    /** Returns the time of the current input. */
    long nowNanos() {
        return timers.nowNanos();
    }

    private TotemParameters parameters() {
        return ring.parameters;
    }

    private static void start(Timer timer, int ms) {
        timer.start(ms * NANOS_PER_MS);
    }

    /** Starts the token loss timer and the token warning timer. */
    void startTokenLoss() {
        start(tokenLoss, parameters().get(TOKEN_MS));
        tokenDeadlineNanos = nowNanos() + parameters().get(TOKEN_MS) * NANOS_PER_MS;
        startTokenWarning();
    }

    void startTokenWarning() {
        int warningMs = TotemLog.tokenWarningMs(parameters());
        if (warningMs > 0) {
            start(tokenWarning, warningMs);
        } else {
            tokenWarning.cancel();
        }
    }

    void startTokenRetransmit() {
        start(tokenRetransmit, parameters().get(TOKEN_RETRANSMIT_MS));
    }

    void startHold() {
        start(hold, parameters().get(HOLD_MS));
    }

    void cancelHold() {
        hold.cancel();
    }

    void startMergeIfIdle() {
        if (!merge.isArmed()) {
            start(merge, parameters().get(MERGE_MS));
        }
    }

    void cancelMerge() {
        merge.cancel();
    }

    void startJoin() {
        start(join, parameters().get(JOIN_MS));
    }

    void startJoinDelay(long nanos) {
        joinDelay.start(nanos);
    }

    void startConsensus() {
        start(consensus, parameters().get(CONSENSUS_MS));
    }

    /** Returns whether the token timeout has expired, even if its timer has not run yet. */
    boolean isTokenOverdue() {
        return nowNanos() >= tokenDeadlineNanos;
    }

    /** Starts or stops the heartbeat after a token. */
    void heartbeat(boolean forwarded) {
        int timeoutMs = TotemLog.effectiveHeartbeatMs(parameters());
        if (forwarded && timeoutMs > 0) {
            start(heartbeat, timeoutMs);
        } else {
            heartbeat.cancel();
        }
    }

    boolean isDivergenceArmed() {
        return divergence.isArmed();
    }

    void startDivergence(long nanos) {
        divergence.start(nanos);
    }

    void cancelDivergence() {
        divergence.cancel();
    }

    void startStatistics() {
        start(statistics, STATISTICS_MS);
    }

    /**
     * Stops the token timers on entering GATHER (spec 20 §4.2). No token is expected any more, so none can be late or
     * held.
     */
    void stopTokenTimers() {
        stopAllButTokenLoss();
        tokenLoss.cancel();
        heartbeat.cancel();
    }

    /** Stops the token timers on entering a tentative gather, except the two that detect a lost token. */
    void stopAllButTokenLoss() {
        tokenRetransmit.cancel();
        tokenWarning.cancel();
        merge.cancel();
        hold.cancel();
        divergence.cancel();
    }

    /** Stops the gather timers on entering COMMIT. */
    void stopGatherTimers() {
        join.cancel();
        joinDelay.cancel();
        consensus.cancel();
    }

    void stopAll() {
        stopTokenTimers();
        stopGatherTimers();
        statistics.cancel();
    }
}
