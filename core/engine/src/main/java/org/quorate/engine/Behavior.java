package org.quorate.engine;

import static org.quorate.config.key.TotemKeys.TOKEN_LINGER_MS;

import org.quorate.config.FailureDetection;
import org.quorate.config.TotemParameters;
import org.quorate.config.cmap.Cmap;

/** Which program a node behaves as. A replay needs the behavior of the program that wrote the recording (docs/operating/recording.md). */
public enum Behavior {
    /** Recordings of layouts 1 and 2: failures are found by timeouts alone, whatever the configuration says. */
    LAYOUT_2,
    /** Recordings of layout 3: among other things, ICMP errors evict a node. */
    LAYOUT_3,
    /** Recordings of layout 4: a node that cannot send finds that out later. */
    LAYOUT_4,
    /** Recordings of layout 5: joins are dropped if their sender answers at most half of the pings. */
    LAYOUT_5,
    /** Recordings of layout 6: pings announce a start only until the first message is sent to any host. */
    LAYOUT_6,
    /** Every node that is not a replay of an older recording. */
    CURRENT;

    private static final int LAYOUT_3_LINGER_MS = 3;

    /** Whether this program announces the exit of its process. */
    boolean hasExitNotices() {
        return this != LAYOUT_2 && this != LAYOUT_3;
    }

    /** Whether this program lets Totem ask since when a node is deaf. */
    boolean tellsDeafness() {
        return this == LAYOUT_6 || this == CURRENT;
    }

    /** The configured parameters with this program's defaults; {@code cmap} tells which keys are set. */
    TotemParameters totem(TotemParameters configured, Cmap cmap) {
        return this == LAYOUT_3 && cmap.get(TOKEN_LINGER_MS.path()) == null
                ? configured.with(TOKEN_LINGER_MS, LAYOUT_3_LINGER_MS)
                : configured;
    }

    /** What this program makes of the configured settings. */
    FailureDetection detection(FailureDetection configured) {
        return switch (this) {
            case LAYOUT_2 -> FailureDetection.BY_TIMEOUTS;
            case LAYOUT_3 -> configured.ofLayout3();
            case LAYOUT_4 -> configured.ofLayout(4);
            case LAYOUT_5 -> configured.ofLayout(5);
            case LAYOUT_6 -> configured.ofLayout(6);
            case CURRENT -> configured;
        };
    }
}
