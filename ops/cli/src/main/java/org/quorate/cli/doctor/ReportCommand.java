package org.quorate.cli.doctor;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.archive.JournalExcerpts;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.NodePaths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate report}. */
@Command(
        name = "report",
        description = {
            "Write a zip archive for a bug report: the facts of all nodes, the doctor's report, the history, versions,"
                    + " and this node's corosync.conf and journals. 'quorate doctor --from FILE' replays it on any machine.",
            "Keys and passwords are left out, but host names and addresses are not. Without root, the journals may be missing."
        })
public final class ReportCommand implements Callable<Integer> {
    @Mixin
    private final DiagnosisTargetOptions diagnosisTargetOptions = new DiagnosisTargetOptions();

    @Mixin
    private final PatienceOption patienceOption = new PatienceOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file to create; it must not exist (default: quorate-report-NODE-TIME.zip in the current directory).")
    private @Nullable Path file;

    @Option(names = "--local", description = "Do not query other nodes.")
    private boolean local;

    @Override
    public Integer call() throws CommandFailure {
        if (file != null && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(file);
        }
        ClusterFacts facts =
                diagnosisTargetOptions.survey(!local).take(diagnosisTargetOptions.nextBudget(), patienceOption.begin());
        NodePaths paths = diagnosisTargetOptions.gatherer().site();
        JournalExcerpts journals = paths.localNode() == null
                ? JournalExcerpts.read()
                : JournalExcerpts.none("a local test cluster has none; see 'quorate logs'");
        Path place = file != null ? file : defaultName(facts);
        BugReport report = new BugReport(facts, paths.conf(), journals);
        try {
            report.write(place);
        } catch (FileAlreadyExistsException taken) {
            throw exists(place);
        } catch (NoSuchFileException missing) {
            throw new CommandFailure("cannot write " + place + ": its directory does not exist");
        } catch (AccessDeniedException denied) {
            throw new CommandFailure("cannot write " + place + ": permission denied; name a file in another directory");
        } catch (IOException failed) {
            throw new CommandFailure(
                    "cannot write " + place + ": " + failed.getMessage() + "; name a file on another disk");
        }
        report.missing().forEach(what -> System.err.println("quorate: the report lacks " + what));
        System.out.println("Wrote " + place
                + ". It contains host names and addresses; read its README.txt before you publish it.");
        System.out.println("Replay it with: quorate doctor --from " + TextFormatting.quoted(place.toString()));
        return ExitCode.OK;
    }

    private static CommandFailure exists(Path place) {
        return new CommandFailure(place + " exists; choose another name");
    }

    private static Path defaultName(ClusterFacts facts) {
        return Path.of("quorate-report-" + facts.own().name().replaceAll("[^\\w.-]", "_") + '-'
                + DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
                        .format(Instant.ofEpochMilli(facts.nowMs()).atZone(ZoneId.systemDefault()))
                + ".zip");
    }
}
