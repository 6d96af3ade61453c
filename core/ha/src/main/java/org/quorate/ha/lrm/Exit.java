package org.quorate.ha.lrm;

/** How far an LRM has got on its way to the end of its process. */
sealed interface Exit {
    /** Nobody has asked the LRM to end. */
    record Running() implements Exit {}

    /**
     * The LRM waits until its services are stopped, moved or in the state {@code freeze}.
     *
     * @param isRestart whether only the manager ends, while the node stays up
     * @param sinceMillis when the LRM was asked to end
     */
    record Draining(ExitPlan plan, boolean isRestart, long sinceMillis) implements Exit {}

    /** The LRM collects its last jobs, and leaves the services to the guard. */
    record Detaching() implements Exit {}

    record Ended() implements Exit {}

    default boolean canBecome(Exit next) {
        return switch (this) {
            case Running _ -> next instanceof Draining || next instanceof Detaching;
            case Draining draining -> next instanceof Ended || (draining.isRestart() && next instanceof Draining);
            case Detaching _ -> next instanceof Ended;
            case Ended _ -> false;
        };
    }
}
