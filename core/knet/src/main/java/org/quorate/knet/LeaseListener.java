package org.quorate.knet;

/** Receives the events of {@link MembershipLeases}. It is called while knet handles an input, and may send messages. */
public interface LeaseListener {
    /** Ignores everything. */
    LeaseListener NONE = new LeaseListener() {
        @Override
        public void onLeasesChanged() {}

        @Override
        public void onSilenceAgreed(int[] silent) {}
    };

    /**
     * Reports that time has passed, or that an expired lease is held again. It is called at least every 200 ms while
     * leases are in use.
     */
    void onLeasesChanged();

    /**
     * Reports that all other members agree that exactly these members are silent and depend on their leases. The call
     * is repeated for as long as that is true.
     *
     * @param silent the node ids, at least one
     */
    void onSilenceAgreed(int[] silent);
}
