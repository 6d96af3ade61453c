package org.quorate.system;

import static org.quorate.system.NodeImplementation.QUORATE;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A machine's network is restarted while its node runs, which makes the kernel forget its multicast group memberships.
 */
class NewInterfaceTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(20);

    @Test
    void theNodeIsInTheGroupAgain() {
        RingSettings settings = RingSettings.quick().withTransport("udp");
        try (Cluster cluster = Cluster.of("new-interface", settings, QUORATE, QUORATE)) {
            cluster.startAll();
            cluster.awaitRingOfAll(CHANGE);
            cluster.faults().unplug(2, 0);
            cluster.awaitRing(CHANGE, 1);
            cluster.faults().replaceInterface(2, 0);
            cluster.awaitRingOfAll(CHANGE);
        }
    }
}
