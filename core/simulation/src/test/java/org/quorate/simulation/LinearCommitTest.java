package org.quorate.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.simulation.scenario.ScenarioSyntaxException;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.OrfToken;
import org.quorate.totem.wire.TotemHeader;

/** Tests the file systems, with all invariants, while node 1 makes one change after the other. */
class LinearCommitTest {
    private static final long SECOND = 1_000_000_000L;
    private static final TreePath FILE = TreePath.of("busy");

    /** The writer runs from the 12th to the 14th second. */
    private static final class Run implements ScenarioRun.StepListener {
        private final ScenarioRun run;
        private final FileSystemSimulation files;
        private final List<Result> results = new ArrayList<>();
        private boolean isWriting;
        private int packets;

        /** The number of tokens with acknowledgements after which the last node's network fails; negative for never. */
        private int loadedTokensUntilCut = -1;

        Run(int nodes, String steps) throws ScenarioSyntaxException {
            Scenario scenario = ScenarioParser.parse("""
                    nodes %d
                    totem token: 1000
                    totem token_coefficient: 0
                    traffic none
                    files 1
                    %s
                    at 22s repair
                    duration 22s
                    """.formatted(nodes, steps));
            run = new ScenarioRun(scenario, scenario.setup().plan()::build, this);
            files = requireNonNull(run.files());
            files.endWork();
            run.cluster().schedule(12 * SECOND, () -> change(new Operation.Create(FILE)));
        }

        private void change(Operation operation) {
            isWriting = run.cluster().nowNanos() < 14 * SECOND;
            if (isWriting) {
                requireNonNull(files.machine(1).process()).request(List.of(operation), result -> {
                    results.add(requireNonNull(result));
                    change(Operation.Write.truncateTo(FILE, 0));
                });
            }
        }

        void assertThatAllChangesSucceed() {
            run.run();
            assertThat(isWriting).isFalse();
            assertThat(results).isNotEmpty().allMatch(Result::isOk);
        }

        @Override
        public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
            MessageType type = MessageType.of(TotemHeader.type(packet, offset));
            if (isWriting && type == MessageType.MCAST) {
                packets++;
            } else if (isWriting && type == MessageType.ORF_TOKEN && loadedTokensUntilCut >= 0) {
                OrfToken token = new OrfToken();
                var _ = token.decode(packet, offset, length, Endian.LITTLE);
                if (!token.acks.isEmpty() && loadedTokensUntilCut-- == 0) {
                    int last = run.cluster().nodes().size();
                    run.cluster()
                            .setFaults((from, to, _) -> from == last || to == last, faults -> faults.withCut(true));
                }
            }
        }

        @Override
        public void onCluster(SimulatedCluster started) {}

        @Override
        public void onStep(ScenarioStep step) {}

        @Override
        public void onNote(int nodeId, String text) {}
    }

    /** A simulated process is late for the token now and then, which costs a further bundle. */
    @ParameterizedTest
    @ValueSource(ints = {9, 16})
    void aChangeTakesAFewMulticastsInsteadOfOneFromEachMember(int nodes) throws ScenarioSyntaxException {
        Run carried = new Run(nodes, "");
        carried.assertThatAllChangesSucceed();
        Run control = new Run(nodes, "totem fast_recovery: no");
        control.assertThatAllChangesSucceed();

        assertThat(carried.packets).isLessThan(4 * carried.results.size());
        assertThat(control.packets).isGreaterThanOrEqualTo(nodes * control.results.size());
    }

    /** The node that fails runs no pmxcfs, so no state exchange makes up for the acknowledgements that are lost with the token. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aChangeIsCommittedAlthoughTheRingBreaksWithItsAcknowledgements(int tokens) throws ScenarioSyntaxException {
        Run run = new Run(4, "at 6s files 4 stopped");
        run.loadedTokensUntilCut = tokens;
        run.assertThatAllChangesSucceed();

        assertThat(run.loadedTokensUntilCut).isNegative();
        assertThat(run.files.evictions()).isZero();
    }
}
