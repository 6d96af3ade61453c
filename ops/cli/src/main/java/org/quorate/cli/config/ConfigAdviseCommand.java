package org.quorate.cli.config;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.report.TimeoutAdviceFormatter;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.advice.LatencyMeasurements;
import org.quorate.diagnosis.advice.TimeoutAdvice;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate config advise}. */
@Command(
        name = "advise",
        description = "Recommend timeouts for the measured round trips,"
                + " stalls and number of nodes, and show the resulting failover time."
                + " Exit status: 0 if the current timeouts are suitable,"
                + " 100 if they are not, 1 if nothing could be measured.")
final class ConfigAdviseCommand implements Callable<Integer> {
    /**
     * The time limit for measuring. It is longer than the doctor's, because the measurements of a cluster under load
     * matter most.
     */
    private static final Duration BUDGET = Duration.ofSeconds(10);

    @Mixin
    private final DiagnosisTargetOptions diagnosisTargetOptions = new DiagnosisTargetOptions();

    @Mixin
    private final PatienceOption patienceOption = new PatienceOption();

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure {
        ClusterFacts cluster = diagnosisTargetOptions.survey().take(BUDGET, patienceOption.begin());
        CorosyncSettings settings = cluster.own().facts().settings();
        if (settings.nodes().isEmpty()) {
            UnknownReason late = cluster.own().facts().unknown().get(NodeFacts.CONF);
            throw new CommandFailure("nothing could be measured: no daemon answers, and "
                    + (late == null
                            ? "there is no corosync.conf with a node list; see 'quorate config check'"
                            : "corosync.conf could not be read: " + TextFormatting.printable(late.text())));
        }
        TimeoutAdvice advice = TimeoutAdvice.of(settings, LatencyMeasurements.of(cluster));
        System.out.print(json ? TimeoutAdviceFormatter.json(advice) + '\n' : TimeoutAdviceFormatter.text(advice));
        return switch (advice.verdict()) {
            case FITS -> ExitCode.OK;
            case TOO_SHORT, TOO_LONG, NONE_FITS -> ExitCode.DEGRADED;
            case UNKNOWN -> ExitCode.ERROR;
        };
    }
}
