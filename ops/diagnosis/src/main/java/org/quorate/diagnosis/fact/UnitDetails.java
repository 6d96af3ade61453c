package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.qdevice.QdeviceProblemCodes;

/**
 * What systemd, the journal and the daemon itself say about a service, beyond {@link SystemdUnitFacts}.
 *
 * @param subState such as {@code running}, {@code start-pre} or {@code auto-restart}
 * @param restarts how often systemd has restarted it since it was last started on request
 * @param restartAgesMs how long ago the last restarts of the past ten minutes were, newest first; {@code null} if the
 *     journal was not read
 * @param fileState such as {@code enabled}, {@code disabled} or {@code static}
 * @param wantedBy the services that start it with themselves, without {@code .service}
 * @param hasJob whether systemd has queued its start or stop
 * @param isSkipped whether its last start was skipped, because a condition or an assertion was not met
 * @param loadError why its unit file cannot be used; empty if it can
 * @param dropIns the drop-ins that no package has installed
 * @param mainPid 0 if it has no process
 * @param isKilled whether a signal has ended its last process; {@link SystemdUnitFacts#status} is then the signal
 * @param errors the errors of its last failure, the likeliest cause first, or else those of the past ten minutes
 */
public record UnitDetails(
        String subState,
        long restarts,
        @Nullable List<Long> restartAgesMs,
        String fileState,
        List<String> wantedBy,
        boolean hasJob,
        boolean isSkipped,
        String loadError,
        List<String> dropIns,
        long mainPid,
        boolean isKilled,
        @Nullable Problem problem,
        List<String> errors,
        @Nullable UnitResources resources) {
    /**
     * The problem that one of Quorate's daemons has published.
     *
     * @param code one of those of {@code ServiceProblem}, or that of a newer release
     * @param subcode tells apart problems that share a code; empty for most problems, and in an old report archive
     * @param hasExited whether the process that published it is gone
     */
    public record Problem(String code, String subcode, String text, long ageMs, boolean hasExited) {
        /** Returns whether the QDevice has refused qnetd's certificate. */
        public boolean distrustsQnetd() {
            return subcode.equals(QdeviceProblemCodes.UNTRUSTED_CERTIFICATE);
        }
    }

    /** Returns the published problem and the errors, without repetitions. */
    public List<String> lastWords() {
        Problem own = problem;
        return own == null
                ? errors
                : Stream.concat(
                                Stream.of(own.text()),
                                errors.stream()
                                        .filter(line -> !own.text().contains(line) && !line.contains(own.text())))
                        .toList();
    }

    /** Returns whether systemd restarts the unit again and again. It has recovered once it outlives its recent runs. */
    public boolean isLooping(SystemdUnitFacts unit) {
        List<Long> ages = restartAgesMs;
        long recent = ages == null ? restarts : Math.min(restarts, ages.size());
        if (unit.state().endsWith("activating")) {
            // systemd counts a restart only after its delay. A start on request resets the result, but may find an old
            // problem. One exit of another daemon proves nothing, because it may only have lost corosync.
            boolean awaitsRestart = unit.name().equals(SystemdUnitFacts.FILES)
                    && unit.state().equals("activating")
                    && unit.result().equals("exit-code");
            boolean hasFailedItself = problem != null && problem.hasExited() && (restarts > 0 || awaitsRestart);
            return hasFailedItself
                    || (recent >= 2
                            && (unit.state().equals("activating")
                                    || !unit.result().equals("success")));
        }
        if (!unit.isActive() || recent < 3) {
            return false;
        }
        long periodMs = ages == null ? 5000 : Math.max(ages.get(1) - ages.get(0), ages.get(2) - ages.get(1));
        return unit.ageMs() < periodMs;
    }
}
