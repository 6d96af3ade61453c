package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.quorate.base.BrokenInvariantException;

/** Corrupts the state directly. The simulation's mutations corrupt it through injected bugs. */
class InvariantsTest {
    private final VirtualCluster cluster = new VirtualCluster(1);

    private Totem inRingOfThree() {
        cluster.startAll(3);
        cluster.runFor(1000);
        Totem totem = cluster.node(1).totem();
        totem.check();
        totem.audit();
        return totem;
    }

    @Test
    void theRuleTheValuesAndThePlaceAreTold() {
        Totem totem = inRingOfThree();
        totem.ring().highDelivered--;
        assertThatThrownBy(totem::check)
                .isInstanceOf(BrokenInvariantException.class)
                .hasMessageContainingAll(
                        "no message is freed before it is delivered",
                        "members [1,2,3]",
                        "released 0, delivered ffffffff")
                .satisfies(broken ->
                        assertThat(broken.getStackTrace()[0].getFileName()).isEqualTo("TotalOrderBuffer.java"));
    }

    @Test
    void aFailedMemberInAnInstalledRingIsFound() {
        Totem totem = inRingOfThree();
        totem.ring().failed.add(2);
        assertThatThrownBy(totem::check).hasMessageContainingAll("only its members in the proc set", "failed [2]");
    }

    @Test
    void aGapBelowTheAruIsLeftToTheAudit() {
        Totem totem = inRingOfThree();
        totem.ring().aru = ++totem.ring().highSeqReceived;
        totem.check();
        assertThatThrownBy(totem::audit).hasMessageContaining("every message up to the aru is stored");
    }
}
