package org.quorate.system.files;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.quorate.system.files.FilesHistory.HealthyPeriod;

/** Checks that healthy nodes keep making changes while another node is sick. */
final class ProgressChecker {
    /**
     * The longest time without an acknowledged change. It leaves room for a ring that breaks on a loaded machine;
     * {@link SickNodeTest} checks the guaranteed 3 s.
     */
    static final Duration LONGEST_GAP = Duration.ofSeconds(10);

    private ProgressChecker() {}

    static void check(FilesHistory history, List<FileGuaranteeViolation> found) {
        for (HealthyPeriod period : history.healthyPeriods()) {
            LongStream acknowledgements = history.attempts().stream()
                    .filter(call -> call.node() == period.node() && call.kind().isChange() && call.isAcknowledged())
                    .mapToLong(RecordedFileCall::endNanos)
                    .filter(end -> end > period.fromNanos() && end < period.untilNanos());
            long[] times = LongStream.concat(acknowledgements, LongStream.of(period.fromNanos(), period.untilNanos()))
                    .sorted()
                    .toArray();
            for (int i = 1; i < times.length; i++) {
                if (times[i] - times[i - 1] > LONGEST_GAP.toNanos()) {
                    found.add(new FileGuaranteeViolation(
                            FileGuaranteeViolation.Kind.HEALTHY_NODE_BLOCKED,
                            "node " + period.node() + " changed nothing from " + RecordedFileCall.time(times[i - 1])
                                    + " to " + RecordedFileCall.time(times[i])));
                }
            }
        }
    }
}
