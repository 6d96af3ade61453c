package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.GuestReport;
import org.quorate.ha.status.JobResult;

/**
 * Decides when a guest that runs on this node has hung. A restart is a power cut for the guest, and its check also fails for a broken
 * network or a crashed agent, so the guest must have done no I/O for two minutes in which nothing else explained that.
 */
final class GuestHealth {
    private static final long STILL_MILLIS = 120_000;

    /** A look at the activity of a guest starts programs, and a network outage makes all guests suspect at once. */
    private static final long SUSPECT_INTERVAL_MILLIS = 30_000;

    /** The reports of all guests must fit into lrm_status. */
    private static final int MAX_REPORT_LENGTH = 400;

    private record Check(int generation, JobFindings findings, Supplier<OptionalInt> outcome) {}

    private final HaEnvironment env;
    private Resource resource;
    private List<Long> hangs = List.of();
    private @Nullable Check check;

    /** Changes with each {@link #reset}, so that a check that began before is not believed. */
    private int generation;

    private long runningSince;
    private long checkedAt;
    private int failedChecks;
    private GuestExamination last = GuestExamination.PASSED;
    private boolean doesIo;
    private long stillSince;

    /** For how long the guest had been still at the last examination. Time without one, such as a stall of the LRM, shows nothing. */
    private long stillMillis;

    GuestHealth(HaEnvironment env, Resource resource) {
        this.env = env;
        this.resource = resource;
        reset();
    }

    /** Forgets the checks, because the guest has been started or paused. It gets the time for a boot again. */
    void reset() {
        generation++;
        runningSince = now();
        checkedAt = runningSince;
        note(GuestExamination.PASSED);
    }

    /** Takes note of the configuration, and of the restarts that the master knows. */
    void follow(Resource configured, List<Long> known) {
        if (!configured.options().equals(resource.options())) {
            reset();
        }
        resource = configured;
        hangs = GuestReport.recentHangs(hangs, known, env.clock().epochSeconds());
    }

    boolean isChecking() {
        return check != null;
    }

    void collectCheck() {
        if (check != null && check.outcome().get().isPresent()) {
            if (check.generation() == generation) {
                note(requireNonNullElse(check.findings().examination, GuestExamination.PASSED));
            }
            check = null;
        }
    }

    boolean isCheckDue() {
        long intervalMillis =
                hasFailed() ? SUSPECT_INTERVAL_MILLIS : resource.options().checkIntervalSeconds() * 1000L;
        return check == null && now() - checkedAt >= intervalMillis;
    }

    long checkedAtMillis() {
        return checkedAt;
    }

    void beginCheck(ResourceDriver driver, Workers workers) {
        checkedAt = now();
        boolean isSuspect = failedChecks + 1 >= resource.options().checkFailures()
                && checkedAt - runningSince >= resource.options().readySeconds() * 1000L;
        Resource checked = resource;
        long formerIo = last.activity().io();
        JobFindings findings = new JobFindings();
        check = new Check(generation, findings, workers.begin(() -> {
            findings.examination = GuestExamination.of(driver, checked, isSuspect, formerIo);
            return JobResult.SUCCESS;
        }));
    }

    private void note(GuestExamination next) {
        boolean hadFailed = hasFailed();
        long formerIo = last.activity().io();
        boolean isStill = next.activity().isStillSince(formerIo);
        failedChecks = next.problem().isEmpty() ? 0 : failedChecks + 1;
        doesIo = !isStill && formerIo != GuestActivity.UNKNOWN_IO;
        // A guest gets the whole time again after its storage has returned.
        stillSince = isStill && last.activity().brake().isEmpty() ? stillSince : now();
        stillMillis = now() - stillSince;
        last = next;
        if (hasFailed() && !hadFailed) {
            env.log().warn("service " + resource.sid() + " has failed its health check - " + next.problem());
        }
    }

    private boolean hasFailed() {
        return failedChecks >= resource.options().checkFailures();
    }

    /** Returns the guest's I/O number if its next job is to restart it, unless one more examination disagrees. */
    OptionalLong hungAtIo() {
        return check == null && stillMillis >= STILL_MILLIS && hangs.size() < GuestReport.MAX_HANGS
                ? OptionalLong.of(last.activity().io())
                : OptionalLong.empty();
    }

    void noteJob(JobFindings findings) {
        if (findings.hasHung) {
            hangs = GuestReport.recentHangs(
                    hangs, List.of(env.clock().epochSeconds()), env.clock().epochSeconds());
        }
        if (findings.hasHung || findings.hasStarted) {
            reset();
        } else if (findings.examination != null) {
            note(findings.examination);
        }
    }

    GuestReport report(String staleLock) {
        String brake = !last.activity().brake().isEmpty()
                ? last.activity().brake()
                : doesIo
                        ? "it still does I/O"
                        : hangs.size() >= GuestReport.MAX_HANGS ? "that was done three times in the past hour" : "";
        String text = (brake.isEmpty()
                        ? "it is restarted unless it does I/O within " + STILL_MILLIS / 1000 + " s"
                        : "it is not restarted, because " + brake)
                + "; its check fails: " + last.problem();
        return new GuestReport(
                staleLock, hasFailed() ? text.substring(0, Math.min(text.length(), MAX_REPORT_LENGTH)) : "", hangs);
    }

    private long now() {
        return env.clock().monotonicMillis();
    }
}
