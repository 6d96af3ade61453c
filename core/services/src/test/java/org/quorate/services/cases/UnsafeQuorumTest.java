package org.quorate.services.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.StatusCode;
import org.quorate.config.error.ErrorCode;
import org.quorate.services.ServiceStartResult;
import org.quorate.services.virtual.TestCmapKeys;
import org.quorate.services.virtual.VirtualCluster;

/**
 * Checks that configurations that allow split brain are refused, unless they are explicitly allowed
 * (docs/reference/differences.md 1).
 */
class UnsafeQuorumTest {
    private static ServiceStartResult start(boolean allowUnsafe, List<Integer> nodes, List<String> quorum) {
        VirtualCluster cluster = new VirtualCluster();
        cluster.setAllowUnsafe(allowUnsafe);
        cluster.configure(1, TestCmapKeys.keys(1, nodes, quorum, Map.of()));
        return cluster.start(1).startResult();
    }

    @Test
    void twoNodeWithThreeNodes() {
        assertThat(start(false, List.of(1, 2, 3), List.of("two_node: 1")))
                .isInstanceOfSatisfying(ServiceStartResult.Failed.class, failed -> {
                    assertThat(failed.exitStatus()).isEqualTo(20);
                    assertThat(failed.error().code()).isEqualTo(ErrorCode.UNSAFE_TWO_NODE);
                    assertThat(failed.error().text()).contains("two_node").contains("3 nodes");
                });
        assertThat(start(true, List.of(1, 2, 3), List.of("two_node: 1")))
                .isInstanceOf(ServiceStartResult.Started.class);
        assertThat(start(false, List.of(1, 2), List.of("two_node: 1"))).isInstanceOf(ServiceStartResult.Started.class);
    }

    @Test
    void aReloadDoesNotEndTheWaitForTheOtherOfTwoNodes() {
        VirtualCluster cluster = new VirtualCluster();
        cluster.configure(1, TestCmapKeys.keys(1, List.of(1, 2), List.of("two_node: 1"), Map.of()));
        cluster.start(1);
        cluster.settle();

        List<StatusCode> replies = new ArrayList<>();
        cluster.node(1).services().cfg().reload(replies::add);
        cluster.settle();

        assertThat(replies).containsExactly(StatusCode.OK);
        assertThat(cluster.node(1).services().quorum().isQuorate()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void aTieBreakerListNeedsWaitForAll(int waitForAll, boolean starts) {
        List<String> quorum =
                List.of("auto_tie_breaker: 1", "auto_tie_breaker_node: 1 2", "wait_for_all: " + waitForAll);
        assertThat(start(false, List.of(1, 2), quorum) instanceof ServiceStartResult.Started)
                .isEqualTo(starts);
    }
}
