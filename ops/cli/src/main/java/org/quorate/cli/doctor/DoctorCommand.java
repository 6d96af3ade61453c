package org.quorate.cli.doctor;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.cli.command.ColorOption;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.DoctorReportRenderer;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.diagnosis.transport.FactsResponse;
import org.quorate.diagnosis.transport.RenderedReport;
import org.quorate.diagnosis.transport.ReportRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate doctor}. */
@Command(
        name = "doctor",
        description = {
            "Diagnose the cluster: show each problem with its evidence and a suggested fix, most urgent first."
                    + " Also queries the other nodes. Normally finishes within 5 s, but waits for overloaded machines.",
            "Root is not required while quorate-api is running, unless /etc/quorate/dashboard-needs-login exists."
                    + " Otherwise, whatever only root can read is reported as unknown."
                    + " The suggested commands are for a root shell.",
            "Exit status: 0 if every node was verified, 1 for warnings or an unknown state, 2 for failures."
        })
public final class DoctorCommand implements Callable<Integer> {
    private final DoctorReportRenderer renderer = new DoctorReportRenderer();

    @Mixin
    private final DiagnosisTargetOptions diagnosisTargetOptions = new DiagnosisTargetOptions();

    @Mixin
    private final PatienceOption patienceOption = new PatienceOption();

    @Mixin
    private final WatchOption watchOption = new WatchOption();

    @Mixin
    private final ColorOption colorOption = new ColorOption();

    @Mixin
    private final ReplayOption replayOption = new ReplayOption();

    @Mixin
    private final AcknowledgementOptions acknowledgementOptions = new AcknowledgementOptions();

    @Option(
            names = "--cluster",
            description = "Print a line for each node, and warn about any node that answers too late."
                    + " By default such a node is only listed as unknown.")
    private boolean cluster;

    @Option(names = "--local", description = "Do not query other nodes.")
    private boolean local;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Option(
            names = "--facts",
            description = "Print the facts that this node reports to the doctor on other nodes, as JSON.")
    private boolean facts;

    /**
     * Returns the command for arguments that are only the common flags, each at most once. It saves picocli's start, which takes
     * more CPU time than all the rest of the command.
     */
    public static Optional<DoctorCommand> ofCommonFlags(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        DoctorCommand command = new DoctorCommand();
        command.cluster = rest.remove("--cluster");
        command.local = rest.remove("--local");
        command.json = rest.remove("--json");
        return rest.isEmpty() ? Optional.of(command) : Optional.empty();
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        if (cluster && local) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--cluster queries all nodes and --local only this one; give only one of them");
        }
        if (acknowledgementOptions.areGiven()) {
            return acknowledgementOptions.run(diagnosisTargetOptions, patienceOption.begin());
        }
        if (replayOption.isGiven()) {
            return replayOption.replay(recorded -> {
                System.err.println(TextFormatting.printable(
                                "Its commands are meant for " + recorded.own().name()
                                        + " at that time. Do not run them here, and read them first: whoever made the file controls them.")
                        + '\n');
                return show(renderer.render(recorded, request()));
            });
        }
        if (facts) {
            System.out.println(FactsResponse.of(diagnosisTargetOptions.gatherer()));
            return ExitCode.OK;
        }
        ClusterFactsCollector collector = diagnosisTargetOptions.survey(!local);
        return watchOption.run(json, () -> show(examine(collector)));
    }

    /** A report without a running node can blame the wrong one, which is worse than a late report. */
    private RenderedReport examine(ClusterFactsCollector collector) throws CommandFailure {
        Patience patience = patienceOption.begin();
        ProbeDeadline end = ProbeDeadline.fixed(patience.limit());
        RenderedReport first = collector.report(diagnosisTargetOptions.nextBudget(), patience, request(), renderer);
        // A second attempt with less time than the first has taken would know less.
        boolean hasTime = end.limit().compareTo(patience.limit().dividedBy(2)) > 0;
        return first.hasLateAnswer() && hasTime
                ? collector.report(diagnosisTargetOptions.nextBudget(), patience.until(end), request(), renderer)
                : first;
    }

    private ReportRequest request() {
        return new ReportRequest(cluster, json, colorOption.areOn(), ZoneId.systemDefault());
    }

    private static int show(RenderedReport report) {
        System.out.print(report.text());
        return report.exitStatus();
    }
}
