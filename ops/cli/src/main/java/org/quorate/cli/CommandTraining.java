package org.quorate.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.playground.LocalNode;
import org.quorate.cli.pvecm.Pvecm;
import org.quorate.cli.report.DoctorText;
import org.quorate.cli.target.Target;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.gather.Gatherer;
import org.quorate.diagnosis.gather.MachineSurvey;
import org.quorate.diagnosis.gather.PracticeSurvey;
import org.quorate.diagnosis.gather.ServedSurvey;
import org.quorate.diagnosis.gather.Site;
import org.quorate.diagnosis.history.Story;
import org.quorate.tools.corosync.CfgTool;
import org.quorate.tools.corosync.CmapCtl;
import org.quorate.tools.corosync.QuorumTool;
import org.quorate.tools.corosync.ToolEnvironment;

/**
 * Runs the common commands in one process, for Java to record the archive that they start from. None of them changes anything. Without a
 * daemon the archive lacks what reads answers, so commands start slower.
 */
public final class CommandTraining {
    private static final List<String> TOOLS = List.of(
            "quorumtool -s",
            "quorumtool -l -i",
            "cfgtool -s",
            "cfgtool -n",
            "cmapctl",
            "cmapctl -g totem.version",
            "cmapctl -m stats",
            "cpgtool",
            "cpgtool -n");
    private static final List<String> OTHERS =
            List.of("status", "status --json", "links", "links --json", "status --help", "version");

    private CommandTraining() {}

    /**
     * @param arguments {@code --socket}, {@code --node} or {@code --dir}, none for the machine's daemon; {@code --tools} for an archive of
     *     the compatible tools alone, since every start loads all classes of its archive
     */
    public static void main(String[] arguments) throws CommandFailure {
        Main.prepareProcess();
        List<String> options = new ArrayList<>(List.of(OriginalWords.of(arguments)));
        List<String> commands = new ArrayList<>(TOOLS);
        if (!options.remove("--tools")) {
            commands.addAll(OTHERS);
            int _ = new Pvecm(Main::execute).run(List.of("help", "status"));
            trainDoctor(options);
        }
        for (String command : commands) {
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            words.addAll(options);
            Main.execute(words.toArray(String[]::new));
        }
        // the way that tools take to corosync, whichever daemon this is
        Target target = new Target();
        target.takeOptions(options);
        ToolEnvironment libqb = Target.environmentOf(target::connectLibqb);
        new QuorumTool(libqb).run(List.of("-s"));
        new CfgTool(libqb).run(List.of("-s"));
        new CmapCtl(libqb, target::connectLibqb).run(List.of());
        System.out.flush();
    }

    /** On the node beside the socket, if there is one: it has to be done in five seconds, most of which loading would take. */
    private static void trainDoctor(List<String> options) {
        Path node = Path.of(options.isEmpty() ? "/" : options.getLast())
                .toAbsolutePath()
                .resolveSibling("node");
        Gatherer gatherer = new Gatherer(new Site(
                node.resolveSibling("corosync.conf"),
                node,
                node,
                new Site.Practice(
                        "node2",
                        node.resolveSibling(LocalNode.CLIENT_SOCKETS),
                        node.resolveSibling("state"),
                        Map::of)));
        ClusterFacts cluster =
                new PracticeSurvey(new TreeMap<>(Map.of(2L, gatherer)), 2, "").take(Duration.ofSeconds(20));
        Report report = Doctor.examine(cluster, true);
        System.out.println(
                DiagnosisJson.report(report) + new DoctorText(true).of(cluster, report, true) + Story.of(cluster));
        ClusterFacts _ = new ServedSurvey(node, false, _ -> cluster).take(Duration.ZERO);
        MachineSurvey.rehearse(cluster.own().facts());
        Main.execute("doctor", "--help");
    }
}
