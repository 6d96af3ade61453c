package org.quorate.agent.http;

/** How much of a page the sender of a request may see. */
public enum Visibility {
    NOTHING,
    /** Quorum, members, links and the states of services. */
    HEALTH,
    EVERYTHING;

    /** Decides that for each request. */
    @FunctionalInterface
    public interface Policy {
        Visibility of(Exchange exchange);
    }
}
