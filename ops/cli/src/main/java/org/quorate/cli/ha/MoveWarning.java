package org.quorate.cli.ha;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.StandbyObjections;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.status.Objections;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.DryRunForecast;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;

/**
 * Runs the preflight before a command stops a service to move it, and shows its objections. The command goes through regardless, as
 * scripts expect, unless the service would start on wrong data.
 */
record MoveWarning(
        HaCommandLine.Node target, PreflightCommand preflight, OperatorConsole console, boolean isInteractive) {
    private static final Set<HaRequest> MOVES =
            Set.of(HaRequest.MIGRATE, HaRequest.RELOCATE, HaRequest.ENABLE_MAINTENANCE, HaRequest.DISABLE_MAINTENANCE);

    private static final int PATIENCE_SECONDS = 20;
    private static final Duration TIME_TO_CANCEL = Duration.ofSeconds(10);

    void giveBefore(HaSubcommand.Call call) throws InterruptedIOException {
        List<String> objections = MOVES.contains(call.request()) ? objections(call) : List.of();
        objections.forEach(each -> console.warn("warning: " + each));
        if (!objections.isEmpty() && isInteractive && !call.presentation().isOn("dry-run")) {
            console.warn("The command goes on in " + TIME_TO_CANCEL.toSeconds() + " s. Press Ctrl-C to cancel it.");
            target.host().time().pause(TIME_TO_CANCEL);
        }
    }

    private Map<String, String> targets(HaSubcommand.Call call) {
        HaOperations silent = new HaOperations(target.host(), _ -> {});
        try {
            HaOperations.DryRun dryRun = silent.dryRun(call.request(), call.parameters());
            return DryRunForecast.targets(
                    DryRunForecast.of(target.host(), target.loadFigures(), silent.snapshot(), dryRun));
        } catch (OperationException | RuntimeException leftToTheCommand) {
            return Map.of();
        }
    }

    private List<String> objections(HaSubcommand.Call call) {
        Map<String, String> targets = targets(call);
        // Proxmox runs one command for each guest of a bulk migration, so their waits add up.
        int seconds = targets.isEmpty() || targets.keySet().stream().anyMatch(ServiceIds::isHostService)
                ? PATIENCE_SECONDS
                : PatienceOption.MIN_SECONDS;
        try {
            ClusterFileSystem files = target.host().files();
            Objections stored = Objections.parse(files.read(PveStore.OBJECTIONS).orElse(""));
            if (targets.isEmpty() && !stored.hasFaults()) {
                return List.of();
            }
            ClusterFacts facts = preflight.collect(seconds).facts();
            // The command and the master go by the file, which may not show yet that the operator has marked the data.
            Objections current = StandbyObjections.after(stored, facts).orElse(stored);
            if (!current.format().equals(stored.format())
                    && !call.presentation().isOn("dry-run")) {
                files.write(PveStore.OBJECTIONS, current.format());
                targets = targets(call);
            }
            return Preflight.objectionsTo(facts, targets);
        } catch (OperationException | RuntimeException e) {
            console.warn("warning: the preflight has no answer: "
                    + OperationException.of(e).text());
            return List.of();
        }
    }
}
