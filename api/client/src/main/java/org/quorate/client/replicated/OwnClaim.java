package org.quorate.client.replicated;

/** A claim of this process, which it keeps up: after a partition the others may have dropped it. Used under the {@link Replica}'s lock. */
final class OwnClaim {
    private final long number;
    private final Claims.Claim claim;
    private Requests.Request request;

    OwnClaim(Replica replica, long number) {
        this.number = number;
        this.claim = new Claims.Claim(replica.self(), number);
        this.request = replica.post(Claims.claim(number));
    }

    /** Claims again if the claim has been dropped. */
    void keepUp(Replica replica, Claims claims) {
        if (request.isApplied() && !claims.has(claim)) {
            request = replica.post(Claims.claim(number));
        }
    }

    /** Without quorum claims come and go without a trace: they would pile up. */
    void giveBack(Replica replica) {
        if (!replica.takeBack(request)) {
            var _ = replica.post(Claims.giveBack(number));
        }
    }

    boolean is(Claims.Claim other) {
        return claim.equals(other);
    }
}
