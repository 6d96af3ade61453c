package org.quorate.cli.config;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.report.AdviceText;
import org.quorate.cli.target.Patient;
import org.quorate.diagnosis.advice.Measurements;
import org.quorate.diagnosis.advice.TimeoutAdvice;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate config advise}. */
@Command(
        name = "advise",
        description =
                "Timeouts that fit the measured round trips, the stalls and the number of nodes, and their price in failover time."
                        + " Exit status 0 the present ones fit, 100 they do not, 1 nothing could be measured.")
final class ConfigAdviseCommand implements Callable<Integer> {
    /** More than the doctor has: the figures of a cluster under load are the ones that count. */
    private static final Duration BUDGET = Duration.ofSeconds(10);

    @Mixin
    private final Patient patient = new Patient();

    @Option(names = "--json", description = "One JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure {
        ClusterFacts cluster = patient.survey().take(BUDGET);
        Settings settings = cluster.own().facts().settings();
        if (settings.nodes().isEmpty()) {
            String late = cluster.own().facts().unknown().get(NodeFacts.CONF);
            throw new CommandFailure("nothing could be measured: no daemon answers, and "
                    + (late == null
                            ? "there is no corosync.conf with a node list; see 'quorate config check'"
                            : "corosync.conf is unknown: " + Words.printable(late)));
        }
        TimeoutAdvice advice = TimeoutAdvice.of(settings, Measurements.of(cluster));
        System.out.print(json ? AdviceText.json(advice) + '\n' : AdviceText.text(advice));
        return switch (advice.verdict()) {
            case FITS -> ExitCode.OK;
            case TOO_SHORT, TOO_LONG, NONE_FITS -> ExitCode.DEGRADED;
            case UNKNOWN -> ExitCode.ERROR;
        };
    }
}
