package org.quorate.config.audit;

import org.jspecify.annotations.Nullable;

/**
 * An effective value that differs between two configurations.
 *
 * @param key the cmap key, except that the keys of a node have the form {@code nodelist.node[ID].name}
 * @param before the old value, or {@code null} if there was none; a secret is replaced by a placeholder
 * @param isDerived whether the change only follows from other keys
 * @param note an explanation of the effect if it is not obvious, otherwise empty
 */
public record ConfigurationKeyChange(
        String key,
        @Nullable String before,
        @Nullable String after,
        String unit,
        boolean isDerived,
        Effect effect,
        String note) {
    /** The action that applies a change to a running cluster, ordered from the least to the most disruptive. */
    public enum Effect {
        NONE,
        RELOAD,
        /** The change needs a rolling restart. */
        RESTART,
        /** All nodes must be stopped first, because nodes with and without the change cannot communicate. */
        RESTART_ALL,
        /** The running nodes reject the file. */
        REFUSED
    }
}
