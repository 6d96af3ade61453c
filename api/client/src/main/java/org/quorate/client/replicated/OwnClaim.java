package org.quorate.client.replicated;

/**
 * A claim of this process, which is renewed if the other members have dropped it during a partition. It is used under
 * the {@link Replica}'s lock.
 */
final class OwnClaim {
    private final long number;
    private final Claims.Claim claim;
    private Requests.Request request;

    OwnClaim(Replica replica, long number) {
        this.number = number;
        this.claim = new Claims.Claim(replica.self(), number);
        this.request = replica.post(Claims.claim(number));
    }

    /** Submits the claim again if it has been dropped. */
    void keepUp(Replica replica, Claims claims) {
        if (request.isApplied() && !claims.has(claim)) {
            request = replica.post(Claims.claim(number));
        }
    }

    /**
     * Releases the claim. A claim that was never sent is simply canceled, because claims and releases would otherwise
     * pile up while there is no quorum.
     */
    void giveBack(Replica replica) {
        if (!replica.takeBack(request)) {
            var _ = replica.post(Claims.giveBack(number));
        }
    }

    boolean is(Claims.Claim other) {
        return claim.equals(other);
    }
}
