package org.quorate.cli.doctor;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.cli.command.ColorOption;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.DoctorReportFormatter;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.history.ClusterTimeline;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate history}. */
@Command(name = "history", description = "Show the events of all nodes in one timeline.")
public final class HistoryCommand implements Callable<Integer> {
    private static final Pattern AGE = Pattern.compile("([0-9]{1,6})([smhd])");

    @Mixin
    private final DiagnosisTargetOptions diagnosisTargetOptions = new DiagnosisTargetOptions();

    @Mixin
    private final PatienceOption patienceOption = new PatienceOption();

    @Mixin
    private final ColorOption colorOption = new ColorOption();

    @Mixin
    private final ReplayOption replayOption = new ReplayOption();

    @Option(
            names = "--since",
            paramLabel = "AGE",
            description = "How far back to look, such as 90s, 30m, 12h or 7d (default ${DEFAULT-VALUE}).")
    private String since = "24h";

    @Option(names = "--local", description = "Do not query other nodes.")
    private boolean local;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure {
        Duration age = age(since);
        return replayOption.isGiven()
                ? replayOption.replay(recorded -> show(recorded, age))
                : show(
                        diagnosisTargetOptions
                                .survey(!local)
                                .take(diagnosisTargetOptions.nextBudget(), patienceOption.begin()),
                        age);
    }

    private int show(ClusterFacts cluster, Duration age) {
        List<ClusterTimeline.Entry> entries = ClusterTimeline.of(cluster).stream()
                .filter(entry -> cluster.nowMs() - entry.lastAtMs() <= age.toMillis())
                .toList();
        Map<Long, String> missing = ClusterTimeline.missing(cluster);
        if (json) {
            System.out.println(DiagnosisJson.history(entries, List.copyOf(missing.keySet())));
        } else {
            missing.forEach((id, why) -> System.err.println(TextFormatting.printable(
                    "quorate: the events of " + cluster.title(id) + " could not be read: " + why)));
            System.out.print(
                    entries.isEmpty()
                            ? withoutEntries(cluster, since)
                            : new DoctorReportFormatter(colorOption.areOn()).story(entries, cluster.nowMs()));
        }
        return missing.containsKey(cluster.own().id()) ? ExitCode.ERROR : ExitCode.OK;
    }

    /** Returns the text for an empty timeline, which speaks only for the nodes whose events were read. */
    static String withoutEntries(ClusterFacts cluster, String since) {
        List<String> unread = ClusterTimeline.missing(cluster).keySet().stream()
                .map(cluster::title)
                .toList();
        if (unread.isEmpty()) {
            return "No events were recorded in the last " + since + ".\n";
        }
        return TextFormatting.printable("The events of " + TextFormatting.all(unread) + " are unknown.")
                + (unread.size() < cluster.answers().size()
                        ? " No other node has recorded any in the last " + since + ".\n"
                        : "\n");
    }

    private static Duration age(String text) throws CommandFailure {
        Matcher age = AGE.matcher(text);
        if (!age.matches()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--since takes a number with s, m, h or d, such as 12h; not '" + TextFormatting.printable(text)
                            + '\'');
        }
        return Duration.parse((age.group(2).equals("d") ? "P" : "PT") + text);
    }
}
