package org.quorate.knet;

/** The user of {@link Leases}. It is called while knet handles an input, and may send messages. */
public interface LeaseListener {
    /** Ignores everything. */
    LeaseListener NONE = new LeaseListener() {
        @Override
        public void onLeasesChanged() {}

        @Override
        public void onSilenceAgreed(int[] silent) {}
    };

    /** Time has passed, or a lease that had ended is held again. Called at least every 200 ms while leases are in use. */
    void onLeasesChanged();

    /**
     * All other members have reported that exactly these members are silent, and that these depend on their leases. Repeated while that lasts.
     *
     * @param silent node ids, not empty
     */
    void onSilenceAgreed(int[] silent);
}
