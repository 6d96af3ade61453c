package org.quorate.cli.doctor;

import java.util.concurrent.Callable;
import org.quorate.cli.command.Colours;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.Repetition;
import org.quorate.cli.report.DoctorText;
import org.quorate.cli.target.Patient;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.gather.FactsAnswer;
import org.quorate.diagnosis.gather.Survey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate doctor}. */
@Command(
        name = "doctor",
        description =
                "What is wrong, why we think so, and what to do, the most urgent first. Asks the other nodes, too, and takes 5 s at most."
                        + " Exit status 0 well, 1 warnings or unknown, 2 failures.")
public final class DoctorCommand implements Callable<Integer> {
    private static final int WARNINGS = 1;
    private static final int FAILURES = 2;

    @Mixin
    private final Patient patient = new Patient();

    @Mixin
    private final Repetition repetition = new Repetition();

    @Mixin
    private final Colours colours = new Colours();

    @Option(
            names = "--cluster",
            description =
                    "Every node has to answer, and gets a line. Else one that cannot be asked is only listed as unknown.")
    private boolean cluster;

    @Option(names = "--local", description = "Ask no other node.")
    private boolean local;

    @Option(names = "--json", description = "One JSON object instead of text.")
    private boolean json;

    @Option(names = "--facts", description = "Print what this node tells a doctor that asks it.")
    private boolean facts;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        if (cluster && local) {
            throw new CommandFailure(ExitCode.USAGE, "--cluster asks all nodes and --local none; give one of them");
        }
        if (facts) {
            System.out.println(FactsAnswer.of(patient.gatherer()));
            return ExitCode.OK;
        }
        // on another processor, while the nodes are asked
        Thread.ofPlatform().daemon().start(Doctor::checks);
        Survey survey = patient.survey(!local);
        return repetition.run(json, () -> show(survey.take(patient.nextBudget())));
    }

    private int show(ClusterFacts found) {
        Report report = Doctor.examine(found, cluster);
        System.out.print(
                json
                        ? DiagnosisJson.report(report) + "\n"
                        : new DoctorText(colours.areOn()).of(found, report, cluster));
        return switch (report.status()) {
            case WELL -> ExitCode.OK;
            case UNKNOWN, WARNING -> WARNINGS;
            case FAILURE -> FAILURES;
        };
    }
}
