package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.lrm.Decision.Step;
import org.quorate.ha.lrm.Observation.Fact;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;

/** Each row has a state, a mode, the facts that hold, and the expected steps with the last decision. A step with "!" fails. */
class LrmDecisionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WAIT_FOR_AGENT_LOCK | ACTIVE      |                                 | WAIT
            WAIT_FOR_AGENT_LOCK | ACTIVE      | ACTIVE_SERVICES                 | CHECK_QUORUM RENEW ACTIVE
            WAIT_FOR_AGENT_LOCK | ACTIVE      | ACTIVE_SERVICES                 | CHECK_QUORUM RENEW! WAIT
            WAIT_FOR_AGENT_LOCK | ACTIVE      | ACTIVE_SERVICES                 | CHECK_QUORUM! WAIT
            WAIT_FOR_AGENT_LOCK | ACTIVE      | ACTIVE_SERVICES FENCE_REQUESTED | WAIT
            WAIT_FOR_AGENT_LOCK | DISARM      | ACTIVE_SERVICES                 | WAIT
            WAIT_FOR_AGENT_LOCK | DISARM      | LEASE_NEEDS_LRM                 | CHECK_QUORUM RENEW ACTIVE
            LOST_AGENT_LOCK     | ACTIVE      |                                 | CHECK_QUORUM RENEW ACTIVE
            LOST_AGENT_LOCK     | ACTIVE      | FENCE_REQUESTED                 | WAIT
            ACTIVE              | ACTIVE      | FENCE_REQUESTED                 | REPORT_FENCE_REQUEST LOST_AGENT_LOCK
            ACTIVE              | ACTIVE      |                                 | RENEW! LOST_AGENT_LOCK
            ACTIVE              | ACTIVE      | ASSIGNED_SERVICES               | RENEW RESET_IDLE_ROUNDS WAIT
            ACTIVE              | ACTIVE      |                                 | RENEW RUN_QUEUE! RESET_IDLE_ROUNDS WAIT
            ACTIVE              | ACTIVE      |                                 | RENEW RUN_QUEUE COUNT_IDLE_ROUND! WAIT
            ACTIVE              | ACTIVE      |                                 | RENEW RUN_QUEUE COUNT_IDLE_ROUND RELEASE WAIT_FOR_AGENT_LOCK
            ACTIVE              | MAINTENANCE |                                 | RENEW MAINTENANCE
            ACTIVE              | DISARM      |                                 | RENEW DRAIN_QUEUE! WAIT
            ACTIVE              | DISARM      |                                 | RENEW DRAIN_QUEUE REPORT_DISARMING RELEASE! WAIT
            MAINTENANCE         | MAINTENANCE | FENCE_REQUESTED                 | REPORT_FENCE_REQUEST LOST_AGENT_LOCK
            MAINTENANCE         | MAINTENANCE |                                 | RUN_QUEUE WAIT
            MAINTENANCE         | MAINTENANCE |                                 | RUN_QUEUE! RENEW WAIT
            MAINTENANCE         | MAINTENANCE | ACTIVE_SERVICES DISARMING       | RENEW! LOST_AGENT_LOCK
            MAINTENANCE         | ACTIVE      |                                 | RUN_QUEUE RENEW ACTIVE
            MAINTENANCE         | SHUTDOWN    | ACTIVE_SERVICES                 | RENEW ACTIVE
            MAINTENANCE         | MAINTENANCE | DISARMING                       | DRAIN_QUEUE! RUN_QUEUE! RENEW WAIT
            MAINTENANCE         | DISARM      | DISARMING                       | DRAIN_QUEUE REPORT_DISARMING RELEASE WAIT_FOR_AGENT_LOCK
            MAINTENANCE         | DISARM      | DISARMING                       | DRAIN_QUEUE REPORT_DISARMING RELEASE! RENEW WAIT
            """)
    void theStateChanges(LrmState state, LrmMode mode, String facts, String steps) {
        assertSteps(StateDecision::next, state, mode, facts, steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WAIT_FOR_AGENT_LOCK | ACTIVE      |                                                  | DRAIN_QUEUE RELEASE WRITE_STATUS WAIT
            WAIT_FOR_AGENT_LOCK | ACTIVE      | LEASE ACTIVE_SERVICES                            | RUN_QUEUE WRITE_STATUS WAIT
            WAIT_FOR_AGENT_LOCK | DISARM      | LEASE ACTIVE_SERVICES                            | DRAIN_QUEUE! WRITE_STATUS WAIT
            WAIT_FOR_AGENT_LOCK | SHUTDOWN    | DRAINING STOPS_SERVICES LEASE ACTIVE_SERVICES    | DRAIN_QUEUE RELEASE WRITE_STATUS! END
            WAIT_FOR_AGENT_LOCK | RESTART     | DRAINING CURRENT_FILES                           | DRAIN_QUEUE RELEASE! WRITE_STATUS WAIT
            WAIT_FOR_AGENT_LOCK | RESTART     | DRAINING                                         | DRAIN_QUEUE RELEASE! WRITE_STATUS! ABANDON END
            WAIT_FOR_AGENT_LOCK | RESTART     | DRAINING RUNNING_JOBS LEASE_ONLY                 | DRAIN_QUEUE! WRITE_STATUS! WAIT
            WAIT_FOR_AGENT_LOCK | RESTART     | DRAINING LEASE_ONLY                              | DRAIN_QUEUE! WRITE_STATUS ABANDON! CHECK_EXIT_OVERDUE END
            ACTIVE              | RESTART     | DRAINING                                         | DRAIN_QUEUE! WAIT
            ACTIVE              | RESTART     | DRAINING ACTIVE_SERVICES                         | DRAIN_QUEUE WAIT
            ACTIVE              | RESTART     | DRAINING                                         | DRAIN_QUEUE RELEASE END
            ACTIVE              | SHUTDOWN    | DRAINING STOPS_SERVICES ACTIVE_SERVICES          | DRAIN_QUEUE RELEASE! WAIT
            ACTIVE              | SHUTDOWN    | DRAINING STOPS_SERVICES FAILED_STOP              | DRAIN_QUEUE END
            MAINTENANCE         | MAINTENANCE |                                                  | DRAIN_QUEUE RELEASE RUN_ORDERS WAIT
            MAINTENANCE         | MAINTENANCE | DRAINING                                         | DRAIN_QUEUE RELEASE END
            MAINTENANCE         | MAINTENANCE | DRAINING                                         | DRAIN_QUEUE! RUN_ORDERS WAIT
            MAINTENANCE         | MAINTENANCE | DRAINING ACTIVE_SERVICES NOTHING_TO_MOVE         | RUN_ORDERS WAIT
            MAINTENANCE         | MAINTENANCE | DRAINING STOPS_SERVICES ACTIVE_SERVICES          | RUN_ORDERS WAIT
            MAINTENANCE         | MAINTENANCE | DRAINING STOPS_SERVICES NOTHING_TO_MOVE          | DRAIN_QUEUE RELEASE! RUN_ORDERS RUN_STOPS RELEASE! WAIT
            MAINTENANCE         | MAINTENANCE | DRAINING STOPS_SERVICES NOTHING_TO_MOVE FAILED_STOP | DRAIN_QUEUE! RUN_ORDERS RUN_STOPS END
            LOST_AGENT_LOCK     | ACTIVE      |                                                  | RUN_QUEUE WRITE_STATUS WAIT
            LOST_AGENT_LOCK     | SHUTDOWN    | DRAINING STOPS_SERVICES LEASE_ONLY               | RUN_QUEUE WRITE_STATUS! END
            LOST_AGENT_LOCK     | SHUTDOWN    | DRAINING STOPS_SERVICES LEASE_ONLY GUARD_ANSWERS | RUN_QUEUE WRITE_STATUS! ABANDON! CHECK_EXIT_OVERDUE END
            LOST_AGENT_LOCK     | SHUTDOWN    | DRAINING STOPS_SERVICES ACTIVE_SERVICES          | RUN_QUEUE WRITE_STATUS! ABANDON END
            LOST_AGENT_LOCK     | SHUTDOWN    | DRAINING STOPS_SERVICES ACTIVE_SERVICES          | RUN_QUEUE! WRITE_STATUS! REPORT_BLOCKED_EXIT WAIT
            LOST_AGENT_LOCK     | SHUTDOWN    | DRAINING STOPS_SERVICES ACTIVE_SERVICES FAILED_STOP | RUN_QUEUE WRITE_STATUS! REPORT_BLOCKED_EXIT WAIT
            LOST_AGENT_LOCK     | RESTART     | DRAINING                                         | RUN_QUEUE WRITE_STATUS! ABANDON! REPORT_BLOCKED_EXIT CHECK_LOCK_OVERDUE END
            LOST_AGENT_LOCK     | RESTART     | DRAINING ACTIVE_SERVICES LEASE_ONLY              | RUN_QUEUE WRITE_STATUS! CHECK_EXIT_OVERDUE! REPORT_BLOCKED_EXIT CHECK_LOCK_OVERDUE! WAIT
            """)
    void theLrmExits(LrmState state, LrmMode mode, String facts, String steps) {
        assertSteps(ExitDecision::next, state, mode, facts, steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                 | RUN_WITHOUT_STATUS WRITE_STATUS WAIT
            DRAINING             | RUN_WITHOUT_STATUS! WRITE_STATUS WAIT
            DRAINING             | RUN_WITHOUT_STATUS WRITE_STATUS ABANDON END
            DRAINING             | RUN_WITHOUT_STATUS WRITE_STATUS ABANDON! WAIT
            DRAINING FAILED_STOP | RUN_WITHOUT_STATUS WRITE_STATUS ABANDON! END
            DRAINING LEASE_ONLY  | RUN_WITHOUT_STATUS WRITE_STATUS ABANDON! CHECK_EXIT_OVERDUE! WAIT
            """)
    void theLrmExitsWithoutAStatus(String facts, String steps) {
        assertSteps(ExitDecision::withoutStatus, LrmState.ACTIVE, LrmMode.SHUTDOWN, facts, steps);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            CHECK_SHUTDOWN_NEARLY_OVERDUE! CHECK_SHUTDOWN_OVERDUE! WAIT
            CHECK_SHUTDOWN_NEARLY_OVERDUE RELEASE END
            CHECK_SHUTDOWN_NEARLY_OVERDUE RELEASE! CHECK_SHUTDOWN_OVERDUE! WAIT
            CHECK_SHUTDOWN_NEARLY_OVERDUE RELEASE! CHECK_SHUTDOWN_OVERDUE END
            """)
    void aSlowStopDoesNotOutlastTheShutdownOfTheCluster(String steps) {
        assertSteps(ExitDecision::lateInClusterShutdown, LrmState.ACTIVE, LrmMode.RESTART, "DRAINING", steps);
    }

    private static void assertSteps(
            Function<Observation, Decision> table, LrmState state, LrmMode mode, String names, String steps) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        if (names != null) {
            Arrays.stream(names.split(" ")).map(Fact::valueOf).forEach(facts::add);
        }
        List<String> expected = List.of(steps.split(" "));
        List<String> taken = new ArrayList<>();
        Map<Step, Boolean> results = new EnumMap<>(Map.of(Step.START, true));
        Decision next = table.apply(new Observation(state, mode, facts, Step.START, results));
        while (next instanceof Step step && taken.size() < expected.size()) {
            boolean fails = expected.get(taken.size()).endsWith("!");
            taken.add(step + (fails ? "!" : ""));
            results.put(step, !fails);
            next = table.apply(new Observation(state, mode, facts, step, results));
        }
        taken.add(next instanceof Decision.Enter(LrmState entered) ? entered.name() : next.toString());
        assertThat(taken).isEqualTo(expected);
    }
}
