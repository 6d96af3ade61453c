package org.quorate.simulation;

/**
 * The faults that the network applies to datagrams in one direction between two nodes on one link.
 *
 * @param delayNanos the minimum transit time
 * @param jitterNanos the maximum extra delay, distributed uniformly; datagrams are reordered if it exceeds the gap
 *     between them
 * @param loss the probability (0..1) that a datagram is lost
 * @param bursts the probability (0..1) that a datagram starts a burst of losses
 * @param burstDatagrams the maximum number of consecutive datagrams that a burst loses, 1 or more; each burst draws its
 *     own length
 * @param reordering the probability (0..1) that a datagram is held back by {@code reorderNanos}, so that later ones
 *     overtake it
 * @param reorderNanos how long a reordered datagram is held back
 * @param duplication the probability (0..1) that a datagram arrives a second time, with its own jitter
 * @param corruption the probability (0..1) that one bit of a datagram is flipped; without crypto the datagram is then
 *     lost, because the receiver's kernel verifies the checksum
 * @param cut whether the path drops everything
 */
public record PathFaults(
        long delayNanos,
        long jitterNanos,
        double loss,
        double bursts,
        int burstDatagrams,
        double reordering,
        long reorderNanos,
        double duplication,
        double corruption,
        boolean cut) {
    /** A healthy local network, with a delay of 100 µs and no faults. */
    public static final PathFaults NONE = new PathFaults(100_000, 0, 0, 0, 1, 0, 0, 0, 0, false);

    public PathFaults {
        if (delayNanos < 0 || jitterNanos < 0 || reorderNanos < 0) {
            throw new IllegalArgumentException("a delay cannot be negative");
        }
        if (!isProbability(loss)
                || !isProbability(bursts)
                || !isProbability(reordering)
                || !isProbability(duplication)
                || !isProbability(corruption)) {
            throw new IllegalArgumentException("a probability must be in the range 0..1");
        }
        if (burstDatagrams < 1) {
            throw new IllegalArgumentException("a burst must lose at least 1 datagram");
        }
    }

    private static boolean isProbability(double p) {
        return p >= 0 && p <= 1;
    }

    public PathFaults withDelay(long newDelayNanos, long newJitterNanos) {
        return new PathFaults(
                newDelayNanos,
                newJitterNanos,
                loss,
                bursts,
                burstDatagrams,
                reordering,
                reorderNanos,
                duplication,
                corruption,
                cut);
    }

    public PathFaults withLoss(double newLoss) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                newLoss,
                bursts,
                burstDatagrams,
                reordering,
                reorderNanos,
                duplication,
                corruption,
                cut);
    }

    /** Returns a copy with bursts of consecutive losses. */
    public PathFaults withBursts(double newBursts, int newBurstDatagrams) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                loss,
                newBursts,
                newBurstDatagrams,
                reordering,
                reorderNanos,
                duplication,
                corruption,
                cut);
    }

    /** Returns a copy in which single datagrams arrive late. */
    public PathFaults withReordering(double newReordering, long newReorderNanos) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                loss,
                bursts,
                burstDatagrams,
                newReordering,
                newReorderNanos,
                duplication,
                corruption,
                cut);
    }

    public PathFaults withDuplication(double newDuplication) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                loss,
                bursts,
                burstDatagrams,
                reordering,
                reorderNanos,
                newDuplication,
                corruption,
                cut);
    }

    public PathFaults withCorruption(double newCorruption) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                loss,
                bursts,
                burstDatagrams,
                reordering,
                reorderNanos,
                duplication,
                newCorruption,
                cut);
    }

    public PathFaults withCut(boolean newCut) {
        return new PathFaults(
                delayNanos,
                jitterNanos,
                loss,
                bursts,
                burstDatagrams,
                reordering,
                reorderNanos,
                duplication,
                corruption,
                newCut);
    }
}
