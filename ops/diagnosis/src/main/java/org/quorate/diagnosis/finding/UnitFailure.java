package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.fact.UnitResources;
import org.quorate.diagnosis.finding.AffectedComponent.Part;

/** A service that does not stay up, for a reason that merely starting it would not remove, or did not when it last ran. */
public record UnitFailure(RespondingNode node, SystemdUnitFacts unit, UnitDetails details, Kind kind) {
    /** systemd's default timeout is longer, but no daemon of the cluster needs that long. */
    private static final long STUCK_MS = 60_000;

    private static final int HEADLINE_CHARS = 160;
    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;

    /** The exit status of the dynamic loader, and of a shell that does not find a command. */
    static final int CANNOT_LOAD = 127;

    /** How the service fails. */
    public enum Kind {
        LOOPING("is in a crash loop"),
        FAILED("has failed"),
        /** Its unit file is invalid, or a condition is not met. */
        REFUSED("cannot be started"),
        STUCK("hangs in its start");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** Returns the failures of a node in the order in which its units start. A node of an older release has none. */
    public static List<UnitFailure> all(RespondingNode node) {
        return node.facts().units().stream()
                .flatMap(unit -> of(node, unit.name()).stream())
                .toList();
    }

    public static Optional<UnitFailure> of(RespondingNode node, String name) {
        return node.facts()
                .unit(name)
                .flatMap(unit -> ServiceFacts.of(node.facts())
                        .unit(name)
                        .flatMap(details ->
                                kindOf(unit, details).map(kind -> new UnitFailure(node, unit, details, kind))));
    }

    private static Optional<Kind> kindOf(SystemdUnitFacts unit, UnitDetails details) {
        if (details.isLooping(unit)) {
            return Optional.of(Kind.LOOPING);
        }
        boolean wasOnlyKilled = unit.result().equals("signal")
                && List.of(SIGKILL, SIGTERM).contains(unit.status())
                && details.restarts() == 0
                && details.lastWords().isEmpty();
        if (unit.state().equals("failed") && !unit.masked() && !wasOnlyKilled) {
            return Optional.of(Kind.FAILED);
        }
        // Only a node of a cluster needs corosync, and the lack of corosync.conf has a finding of its own.
        boolean isBarred = details.isSkipped()
                && List.of(SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES).contains(unit.name())
                && details.errors().stream()
                        .anyMatch(line -> line.matches(".*(skipped|Assertion).*") && !line.contains("corosync.conf"));
        if (unit.state().equals("inactive")
                && !unit.masked()
                && (isBarred || !details.loadError().isEmpty())) {
            return Optional.of(Kind.REFUSED);
        }
        return unit.state().equals("activating") && details.subState().startsWith("start") && unit.ageMs() > STUCK_MS
                ? Optional.of(Kind.STUCK)
                : Optional.empty();
    }

    /** Returns what the service and systemd have said. If corosync logs only to a file, it is taken from there. */
    public List<String> lastWords() {
        if (kind == Kind.STUCK) {
            return List.of();
        }
        if (!details.loadError().isEmpty()) {
            return List.of(details.loadError());
        }
        if (!details.lastWords().isEmpty() || !unit.name().equals(SystemdUnitFacts.ENGINE)) {
            return details.lastWords();
        }
        long sinceMs = node.facts().takenMs() - unit.ageMs() - 30_000;
        return node.facts().log().reversed().stream()
                .filter(line -> line.atMs() >= sinceMs && line.level().matches("err.*|crit|alert|emerg"))
                .map(CollectedLogLine::text)
                .filter(text -> !text.contains("exiting with status"))
                .distinct()
                .limit(3)
                .toList();
    }

    /** Returns whether the published problem has this code, or the last words match the pattern. */
    public boolean says(String code, String pattern) {
        UnitDetails.Problem problem = details.problem();
        return (problem != null && problem.code().equals(code)) || says(pattern);
    }

    public boolean says(String pattern) {
        return lastWords().stream().anyMatch(Pattern.compile(pattern).asPredicate());
    }

    boolean isOutOfMemory() {
        UnitResources resources = details.resources();
        return unit.result().equals("oom-kill")
                || says("OOM killer")
                || (resources != null && resources.oomKills() > 0);
    }

    /** Returns whether a signal has ended the service, which had not failed before. */
    boolean hasCrashedOnce() {
        return kind == Kind.FAILED
                && details.isKilled()
                && details.restarts() == 0
                && List.of("signal", "core-dump", "watchdog").contains(unit.result())
                && !isOutOfMemory();
    }

    /** Returns a daemon that does the unit's job although the unit has failed. In a crash loop, that could be the unit's next process. */
    Optional<ProcessFacts> strayProcess() {
        String program = unit.name().equals(SystemdUnitFacts.FILES) ? ProcessFacts.FILES : unit.name();
        return node.facts()
                .program(program)
                .filter(process -> process.ageMs() > unit.ageMs()
                        && (kind == Kind.FAILED || process.ageMs() > STUCK_MS / 4)
                        && kind != Kind.STUCK
                        && process.pid() != details.mainPid());
    }

    private String cause() {
        UnitResources resources = details.resources();
        Optional<ProcessFacts> stray = strayProcess();
        if (stray.isPresent()) {
            return "another " + stray.get().name() + " (process " + stray.get().pid() + ") runs outside the unit";
        }
        if (isOutOfMemory()) {
            return "the kernel kills it for lack of memory"
                    + (resources == null || resources.memoryLimitBytes() == 0
                            ? ""
                            : ", at its limit of " + (resources.memoryLimitBytes() >> 20) + " MiB");
        }
        if (!lastWords().isEmpty()) {
            String first = lastWords().getFirst();
            return first.length() > HEADLINE_CHARS ? first.substring(0, HEADLINE_CHARS) + "..." : first;
        }
        if (details.isKilled() && unit.status() != 0) {
            return "it was killed by signal " + unit.status();
        }
        if (unit.status() == CANNOT_LOAD) {
            return "it exits with status 127, as a program does that lacks a library or a symbol";
        }
        return unit.status() == 0 ? "" : "it exits with status " + unit.status() + ", and logs no error";
    }

    private List<String> evidence(DoctorCheckContext exam) {
        List<String> lines = new ArrayList<>();
        lines.add(UnitCommands.state(exam, node, unit)
                + (details.restarts() == 0
                        ? ""
                        : ", after " + TextFormatting.count(details.restarts(), "automatic restart")));
        lastWords().stream().filter(line -> !line.equals(cause())).forEach(line -> lines.add("it logged: " + line));
        if (!details.dropIns().isEmpty()) {
            lines.add("its unit is changed by " + TextFormatting.all(details.dropIns()));
        }
        return lines;
    }

    private Severity severity() {
        boolean isVital = switch (unit.name()) {
            case SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES, "pacemaker", "sbd" -> true;
            case SystemdUnitFacts.HA, SystemdUnitFacts.WATCHDOG_MUX, "pve-ha-crm", "pve-ha-lrm" ->
                node.facts().haState().isPresent();
            case SystemdUnitFacts.DEVICE ->
                node.facts().ring() != null && !node.facts().isQuorate();
            default -> false;
        };
        return isVital ? Severity.FAILURE : Severity.WARNING;
    }

    /** Reports the failure with its cause. */
    public void report(DoctorCheckContext exam) {
        String cause = cause();
        FindingBuilder finding = exam.report(
                        severity(),
                        node.id(),
                        unit.name() + " on " + node + ' ' + kind.words + (cause.isEmpty() ? "" : ": " + cause))
                .about(Part.UNIT_RESULT.of(node.id(), unit.name()))
                .because(evidence(exam));
        UnitCommands.explainEffects(finding, node, unit.name());
        new UnitFailureAdvice(exam, this, finding).give();
    }
}
