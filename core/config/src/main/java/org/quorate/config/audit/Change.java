package org.quorate.config.audit;

import org.jspecify.annotations.Nullable;

/**
 * A value that is another in effect.
 *
 * @param key as the map has it, but a node's as {@code nodelist.node[ID].name}
 * @param before {@code null} if there was none; of a secret only that it is one
 * @param isDerived whether it only follows from other keys
 * @param note why it has this effect, if that is not plain; else empty
 */
public record Change(
        String key,
        @Nullable String before,
        @Nullable String after,
        String unit,
        boolean isDerived,
        Effect effect,
        String note) {
    /** What it takes to get a change into a running cluster, the easiest first. */
    public enum Effect {
        NONE,
        RELOAD,
        /** Of one node after the other. */
        RESTART,
        /** Nodes with and without the change do not find each other, so all must be stopped first. */
        RESTART_ALL,
        /** The running nodes do not take the file. */
        REFUSED
    }
}
