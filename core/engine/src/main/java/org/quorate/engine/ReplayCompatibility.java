package org.quorate.engine;

import static org.quorate.config.key.TotemKeys.TOKEN_LINGER_MS;

import org.quorate.config.FailureDetectionSettings;
import org.quorate.config.TotemParameters;
import org.quorate.config.cmap.Cmap;

/**
 * Selects the release whose behavior a node imitates. A replay needs the behavior of the release that wrote the
 * recording (docs/operating/recording.md).
 */
public enum ReplayCompatibility {
    /**
     * The behavior for recordings of layouts 1 and 2: failures are detected by timeouts alone, regardless of the
     * configuration.
     */
    LAYOUT_2,
    /** The behavior for recordings of layout 3: among other differences, ICMP errors evict a node. */
    LAYOUT_3,
    /** The behavior for recordings of layout 4: a node takes longer to detect that it cannot send. */
    LAYOUT_4,
    /** The behavior for recordings of layout 5: joins are dropped if their sender answers at most half of the pings. */
    LAYOUT_5,
    /**
     * The behavior for recordings of layout 6: pings announce a start only until the first message is sent to any host.
     */
    LAYOUT_6,
    /** The behavior for recordings of layout 7: a young link keeps its longer timeout after a lost commit token. */
    LAYOUT_7,
    /** The behavior for recordings of layout 8: the token waits in vain for the file system while several nodes write. */
    LAYOUT_8,
    /** The behavior for recordings of layout 9: an unresponsive pmxcfs is not evicted from its groups. */
    LAYOUT_9,
    /** The behavior for recordings of layout A: each acknowledgement of pmxcfs is multicast. */
    LAYOUT_A,
    /** The behavior of every node that is not replaying an older recording. */
    CURRENT;

    private static final int LAYOUT_3_LINGER_MS = 3;

    /** Returns whether this release announces the exit of its process. */
    boolean hasExitNotices() {
        return this != LAYOUT_2 && this != LAYOUT_3;
    }

    /** Returns whether this release lets Totem query since when a peer has not been receiving packets. */
    boolean tellsDeafness() {
        return compareTo(LAYOUT_6) >= 0;
    }

    /** Returns whether this release ends the longer timeout of young links when a commit token is lost. */
    boolean expiresYoungLinks() {
        return compareTo(LAYOUT_8) >= 0;
    }

    /** Returns whether this release's token waits only for what the file system can send before the token moves on. */
    boolean avoidsVainWaits() {
        return compareTo(LAYOUT_8) > 0;
    }

    /** Returns whether this release reassembles the messages of a host whose restart it has not noticed. */
    boolean reassemblesLateMessages() {
        return compareTo(LAYOUT_9) > 0;
    }

    /** Returns whether this release evicts an unresponsive pmxcfs. */
    boolean evictsPmxcfs() {
        return compareTo(LAYOUT_9) > 0;
    }

    /** Returns whether this release's token carries the acknowledgements of pmxcfs. */
    boolean carriesAcks() {
        return compareTo(LAYOUT_A) > 0;
    }

    /** Returns the configured parameters with this release's defaults. {@code cmap} shows which keys are set. */
    TotemParameters totem(TotemParameters configured, Cmap cmap) {
        return this == LAYOUT_3 && cmap.get(TOKEN_LINGER_MS.path()) == null
                ? configured.with(TOKEN_LINGER_MS, LAYOUT_3_LINGER_MS)
                : configured;
    }

    /** Returns the configured settings as this release interprets them. */
    FailureDetectionSettings detection(FailureDetectionSettings configured) {
        return switch (this) {
            case LAYOUT_2 -> FailureDetectionSettings.BY_TIMEOUTS;
            case LAYOUT_3 -> configured.ofLayout3();
            case LAYOUT_4 -> configured.ofLayout(4);
            case LAYOUT_5 -> configured.ofLayout(5);
            case LAYOUT_6 -> configured.ofLayout(6);
            case LAYOUT_7, LAYOUT_8, LAYOUT_9, LAYOUT_A, CURRENT -> configured;
        };
    }
}
