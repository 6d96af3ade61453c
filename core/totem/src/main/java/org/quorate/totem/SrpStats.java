package org.quorate.totem;

import java.util.Arrays;
import org.quorate.totem.wire.MessageType;

/**
 * Holds the counters behind the keys {@code stats.srp.*} (spec 20 §11.1). The ring updates them, and other modules read
 * them.
 */
public final class SrpStats {
    private static final int SAMPLES = 100;

    long orfTokenTx;
    long mergeDetectTx;
    long joinTx;
    long commitTokenTx;
    long holdCancelTx;
    long mcastTx;
    long mcastRetx;
    long operationalEntered;
    long gatherEntered;
    long commitEntered;
    long recoveryEntered;
    long operationalTokenLost;
    long gatherTokenLost;
    long commitTokenLost;
    long recoveryTokenLost;
    long consensusTimeouts;
    long rxMsgDropped;
    long timeSinceTokenLastReceivedMs;
    int continuousGather;
    boolean firewallEnabledOrNicFailure;

    private final long[] received = new long[MessageType.COUNT];
    private final long[] tokenNanos = new long[SAMPLES];
    private final int[] backlogs = new int[SAMPLES];
    private int newest;
    private int samples;

    void countReceived(MessageType type) {
        received[type.number()]++;
    }

    void onToken(long nowNanos, int backlog) {
        newest = (newest + 1) % SAMPLES;
        tokenNanos[newest] = nowNanos;
        backlogs[newest] = backlog;
        samples = Math.min(samples + 1, SAMPLES);
    }

    /** Returns when the last token was accepted, in ns. The value is meaningless before the first token. */
    long lastTokenNanos() {
        return tokenNanos[newest];
    }

    /** Resets the counters, for {@code stats.clear.totem}. */
    public void clear() {
        orfTokenTx = 0;
        mergeDetectTx = 0;
        joinTx = 0;
        commitTokenTx = 0;
        holdCancelTx = 0;
        mcastTx = 0;
        mcastRetx = 0;
        operationalEntered = 0;
        gatherEntered = 0;
        commitEntered = 0;
        recoveryEntered = 0;
        operationalTokenLost = 0;
        gatherTokenLost = 0;
        commitTokenLost = 0;
        recoveryTokenLost = 0;
        consensusTimeouts = 0;
        rxMsgDropped = 0;
        Arrays.fill(received, 0);
    }

    /** Returns the number of ORF and commit tokens sent, including retransmissions of the stored copy. */
    public long orfTokenTx() {
        return orfTokenTx;
    }

    public long orfTokenRx() {
        return received[MessageType.ORF_TOKEN.number()];
    }

    public long mergeDetectTx() {
        return mergeDetectTx;
    }

    public long mergeDetectRx() {
        return received[MessageType.MEMB_MERGE_DETECT.number()];
    }

    /** Returns the number of joins sent, including leave messages. */
    public long joinTx() {
        return joinTx;
    }

    public long joinRx() {
        return received[MessageType.MEMB_JOIN.number()];
    }

    /** Returns the number of packets queued for sending. */
    public long mcastTx() {
        return mcastTx;
    }

    public long mcastRetx() {
        return mcastRetx;
    }

    public long mcastRx() {
        return received[MessageType.MCAST.number()];
    }

    public long commitTokenTx() {
        return commitTokenTx;
    }

    public long commitTokenRx() {
        return received[MessageType.MEMB_COMMIT_TOKEN.number()];
    }

    public long holdCancelTx() {
        return holdCancelTx;
    }

    public long holdCancelRx() {
        return received[MessageType.TOKEN_HOLD_CANCEL.number()];
    }

    public long operationalEntered() {
        return operationalEntered;
    }

    public long operationalTokenLost() {
        return operationalTokenLost;
    }

    public long gatherEntered() {
        return gatherEntered;
    }

    public long gatherTokenLost() {
        return gatherTokenLost;
    }

    public long commitEntered() {
        return commitEntered;
    }

    public long commitTokenLost() {
        return commitTokenLost;
    }

    public long recoveryEntered() {
        return recoveryEntered;
    }

    public long recoveryTokenLost() {
        return recoveryTokenLost;
    }

    public long consensusTimeouts() {
        return consensusTimeouts;
    }

    public long rxMsgDropped() {
        return rxMsgDropped;
    }

    /** Returns the time since the last token, in ms. The value is updated every 1500 ms. */
    public long timeSinceTokenLastReceivedMs() {
        return timeSinceTokenLastReceivedMs;
    }

    /** Returns how many gathers an expired consensus timeout has started since the ring last got past GATHER. */
    public int continuousGather() {
        return continuousGather;
    }

    public boolean firewallEnabledOrNicFailure() {
        return firewallEnabledOrNicFailure;
    }

    /** Returns the mean interval between recent tokens, in ms. */
    public int mttRxToken() {
        if (samples < 2) {
            return 0;
        }
        long oldest = tokenNanos[(newest - samples + 1 + SAMPLES) % SAMPLES];
        return (int) ((tokenNanos[newest] - oldest) / (samples - 1) / 1_000_000);
    }

    /**
     * Returns the mean time for which a token was kept, in ms. It is always 0, because a node's clock does not advance
     * while it handles an input.
     */
    public int avgTokenWorkload() {
        return 0;
    }

    /** Returns this node's mean backlog at recent tokens, in messages. */
    public int avgBacklogCalc() {
        long sum = 0;
        for (int i = 0; i < samples; i++) {
            sum += backlogs[(newest - i + SAMPLES) % SAMPLES];
        }
        return samples == 0 ? 0 : (int) (sum / samples);
    }
}
