package org.quorate.cli.doctor;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.AcknowledgementFile;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.posix.process.UnixAccounts;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code quorate doctor} that acknowledge warnings, list the acknowledgements, and withdraw them. */
final class AcknowledgementOptions {
    private static final int MAX_REASON_LENGTH = 200;

    private static final List<String> EXCLUSIVE = List.of(
            "--acknowledge", "--unacknowledge", "--acknowledged", "--from", "--watch", "--facts", "--json", "--local");

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(
            names = "--acknowledge",
            paramLabel = "CODE",
            description = "Accept the present warnings with this code, or with --node N only those about node N."
                    + " They become notes on all nodes, until they change. Needs root.")
    private @Nullable String acknowledge;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why the warning is acknowledged.")
    private @Nullable String reason;

    @Option(
            names = "--unacknowledge",
            paramLabel = "CODE",
            description =
                    "Withdraw this node's acknowledgements of the code, or with --node N only those about node N. Needs root.")
    private @Nullable String unacknowledge;

    @Option(names = "--acknowledged", description = "List the acknowledgements of all nodes.")
    private boolean list;

    boolean areGiven() {
        return acknowledge != null || unacknowledge != null || list || reason != null;
    }

    int run(DiagnosisTargetOptions target, Patience patience) throws CommandFailure, InterruptedException {
        requireValidUse();
        Integer node = list ? null : target.takeNode();
        NodePaths paths = target.gatherer().site();
        if (!list && paths.localNode() == null && UnixAccounts.effectiveUser() != 0) {
            throw new CommandFailure("only root can acknowledge a warning or withdraw an acknowledgement");
        }
        AcknowledgementEditor editor = new AcknowledgementEditor(
                target.survey().take(target.nextBudget(), patience), AcknowledgementFile.of(paths));
        if (list) {
            editor.list();
            return ExitCode.OK;
        }
        LongPredicate isChosen = id -> node == null || id == node.longValue();
        if (acknowledge != null) {
            editor.acknowledge(acknowledge.toUpperCase(Locale.ROOT), isChosen, Objects.requireNonNullElse(reason, ""));
        } else {
            editor.withdraw(Objects.requireNonNull(unacknowledge).toUpperCase(Locale.ROOT), isChosen);
        }
        // The service reuses its facts for this long, and the next command must see the change.
        Thread.sleep(NodeFactsCollector.FRESH);
        return ExitCode.OK;
    }

    private void requireValidUse() throws CommandFailure {
        List<String> given = EXCLUSIVE.stream()
                .filter(Objects.requireNonNull(command).commandLine().getParseResult()::hasMatchedOption)
                .toList();
        if (given.size() > 1) {
            throw new CommandFailure(ExitCode.USAGE, "give only one of " + TextFormatting.all(given));
        }
        if (reason != null && acknowledge == null) {
            throw new CommandFailure(ExitCode.USAGE, "--reason needs --acknowledge CODE");
        }
        if (reason != null && reason.length() > MAX_REASON_LENGTH) {
            throw new CommandFailure(ExitCode.USAGE, "--reason takes at most " + MAX_REASON_LENGTH + " characters");
        }
        if (acknowledge != null
                && Doctor.checks().stream().noneMatch(check -> check.code().equalsIgnoreCase(acknowledge))) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "there is no finding '" + TextFormatting.printable(acknowledge)
                            + "'; 'quorate explain' lists the codes");
        }
    }
}
