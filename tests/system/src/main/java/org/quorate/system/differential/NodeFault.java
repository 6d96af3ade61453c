package org.quorate.system.differential;

import java.util.SplittableRandom;

/**
 * A temporary fault of one node.
 *
 * @param millis how long the fault lasts
 */
record NodeFault(Kind kind, int node, int millis) {
    enum Kind {
        /** The node gets SIGKILL and restarts when the time is over, which may be before the others have noticed. */
        KILLED("is killed and starts again", 50, 5000),
        /** The node is suspended for less than the token timeout. */
        HELD_UP("is stopped", 50, 600),
        /** The node is suspended for so long that the others evict it. */
        STOPPED("is stopped", 1500, 6000),
        /** The node is partitioned from all others. Short partitions may go unnoticed. */
        CUT_OFF("is cut off", 300, 6000);

        private final String text;
        private final int leastMillis;
        private final int mostMillis;

        Kind(String text, int leastMillis, int mostMillis) {
            this.text = text;
            this.leastMillis = leastMillis;
            this.mostMillis = mostMillis;
        }
    }

    static NodeFault random(SplittableRandom random, int nodes) {
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        return new NodeFault(kind, random.nextInt(1, nodes + 1), random.nextInt(kind.leastMillis, kind.mostMillis + 1));
    }

    String text() {
        return "node " + node + " " + kind.text + ", " + millis + " ms";
    }
}
