package org.quorate.client;

/**
 * Guards a resource by rejecting every fencing token that is older than the newest one seen. Store {@link #newest}
 * together with the resource.
 */
public final class FencingGate {
    private FencingToken newest;

    /**
     * Creates a gate for one resource.
     *
     * @param newest the newest token seen so far, or {@link FencingToken#NONE} for a new resource
     */
    public FencingGate(FencingToken newest) {
        this.newest = newest;
    }

    /**
     * Returns whether the token's holder may access the resource, which is the case if no newer token has been
     * presented. Perform the check and the access under one lock, such as this gate's monitor; otherwise a newer holder
     * can get in between.
     */
    public synchronized boolean admits(FencingToken token) {
        if (token.compareTo(newest) < 0) {
            return false;
        }
        newest = token;
        return true;
    }

    /** Returns the newest token that has been presented. */
    public synchronized FencingToken newest() {
        return newest;
    }
}
