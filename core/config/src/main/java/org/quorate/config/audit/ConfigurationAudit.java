package org.quorate.config.audit;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.file.LenientReading;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;

/**
 * All errors of a corosync.conf, then warnings. The daemon's reader stops at its first refusal. So that one is noted and mended in memory,
 * and the reader is asked again until it is content: there is an error exactly if the start of the node or of its quorum device would be refused.
 */
public final class ConfigurationAudit {
    /** Each round mends one kind of error, or one address of a node. */
    private static final int MAX_ROUNDS = 2000;

    private final Draft draft;
    private final Rehearsal rehearsal;
    private ConfigurationResult.@Nullable Accepted accepted;

    ConfigurationAudit(String path, AssumedMachine machine, Rehearsal rehearsal) {
        machine.readsConfiguration(path);
        LenientReading file = LenientReading.of(path, machine);
        this.draft = new Draft(path, file, machine);
        this.rehearsal = rehearsal;
        if (file.hasContent()) {
            if (machine.isAnyMachine()) {
                NodeMendings.becomeListed(draft);
            }
            judge();
        }
    }

    /** @param machine on which a node is to start with the file; nothing is changed on it */
    public static ConfigurationAudit here(String path, HostEnvironment machine, Rehearsal rehearsal) {
        return new ConfigurationAudit(path, new AssumedMachine(machine, false), rehearsal);
    }

    /** Of the file alone: the machine gives only the file and the addresses of names. */
    public static ConfigurationAudit anywhere(String path, HostEnvironment machine, Rehearsal rehearsal) {
        return new ConfigurationAudit(path, new AssumedMachine(machine, true), rehearsal);
    }

    /** By kind, then by place. */
    public List<Problem> problems() {
        return draft.problems().stream()
                .sorted(Comparator.comparing(Problem::kind)
                        .thenComparing(Problem::file)
                        .thenComparingInt(Problem::line))
                .toList();
    }

    /** The errors that stop a node. Those that stop only its quorum device are not among them. */
    public List<Problem> errors() {
        return problems().stream()
                .filter(problem -> problem.isError() && problem.kind() != Problem.Kind.DEVICE_ERROR)
                .toList();
    }

    /** Whether the file has any error, including one that stops only the quorum device. */
    public boolean hasErrors() {
        return problems().stream().anyMatch(Problem::isError);
    }

    /** Whether it got to the end; else more errors may show when those told are mended. */
    public boolean isComplete() {
        return accepted != null;
    }

    /** Files and directories that this user may not look at, and that were taken to be in order. */
    public List<String> closedPaths() {
        return List.copyOf(draft.machine().closedPaths());
    }

    /** Names in the node list that have no address here; {@link #cluster} has invented ones for them. */
    public List<String> unresolvedNames() {
        return List.copyOf(draft.machine().assumedNames());
    }

    /** Of a file without errors. */
    public ClusterConfiguration cluster() {
        return accepted().configuration().cluster();
    }

    /** The value of a key of the map; empty if it is not set. */
    public String text(String key) {
        return draft.text(key);
    }

    ConfigurationResult.Accepted accepted() {
        if (accepted == null || !errors().isEmpty()) {
            throw new IllegalStateException("the file has errors");
        }
        return accepted;
    }

    Draft draft() {
        return draft;
    }

    private void judge() {
        draft.machine()
                .missingAccounts()
                .forEach((name, kind) -> draft.machineError(
                        "",
                        "There is no " + kind + " '" + name + "', which a section uidgid names",
                        "Make that " + kind + ", or remove the line here or in uidgid.d"));
        Set<Attempt> tried = new HashSet<>();
        ConfigurationError first = refusal();
        ConfigurationError refusal = first;
        while (refusal != null
                && tried.size() < MAX_ROUNDS
                && tried.add(new Attempt(refusal, draft.problems().size()))
                && Mendings.apply(draft, refusal)) {
            refusal = refusal();
        }
        if (refusal == null
                && first != null
                && errors().isEmpty()
                && !draft.machine().isAnyMachine()) {
            // whatever a mending has left unsaid, a refused file is never called good
            draft.error("", first.text(), "Mend this, and check again");
        } else if (refusal != null) {
            draft.error("", refusal.text(), "Mend this, and check again");
            KeyWarnings.addTo(draft);
        }
    }

    /** An error that comes again without a new problem in between was not corrected. */
    private record Attempt(ConfigurationError error, int problems) {}

    /** Of the draft as it is. Without one the warnings are added. */
    private @Nullable ConfigurationError refusal() {
        ConfigurationResult result = ConfigurationReader.read(Draft.copyOf(draft.map()), draft.machine());
        if (result instanceof ConfigurationResult.Refused refused) {
            return refused.error();
        }
        ConfigurationResult.Accepted read = (ConfigurationResult.Accepted) result;
        Rehearsal.Outcome start = rehearsal.of(
                new ConfigurationResult.Accepted(read.configuration(), Draft.copyOf(read.map()), read.notices()));
        if (start.refusal() == null) {
            accepted = read;
            KeyWarnings.addTo(draft);
            ClusterWarnings.addTo(draft, read.configuration().cluster());
            start.warnings().forEach(this::addDaemonsWarning);
        }
        return start.refusal();
    }

    /** Only warnings about a key are added. The audit finds the others itself, with their lines. */
    private void addDaemonsWarning(ConfigurationNotice notice) {
        if (draft.has(notice.key())) {
            draft.warning(
                    WarningCode.OF_DAEMON.with(notice.code(), draft.text(notice.key())),
                    notice.key(),
                    notice.text(),
                    "Correct the line, or remove it");
        }
    }
}
