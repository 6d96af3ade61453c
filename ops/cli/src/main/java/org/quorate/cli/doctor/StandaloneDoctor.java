package org.quorate.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.ColorOption;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.HelpCommand;
import org.quorate.daemon.DaemonStartupPrediction;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.PlatformProbe;
import org.quorate.diagnosis.standalone.StandaloneReport;
import org.quorate.diagnosis.standalone.StockAdvice;
import org.quorate.diagnosis.transport.ProbeServer;
import org.quorate.diagnosis.transport.StandaloneCollector;
import org.quorate.host.ProductVersion;
import org.quorate.posix.process.UnixAccounts;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The program {@code quorate-doctor}. Its package has only the jars that {@code packaging/doctor/stage} lists. */
@Command(
        name = "quorate-doctor",
        description = {
            "Diagnose a corosync or Proxmox VE cluster, and say whether Quorate would accept it. Run it as root on one node.",
            "It examines the other nodes over root's ssh, whose host keys must be known. It runs in their memory, and leaves no file or process behind.",
            "Exit status: 0 if every node was verified, 1 for warnings, an unknown state or an error, 2 for failures, 64 for invalid arguments."
        })
public final class StandaloneDoctor implements Callable<Integer> {
    private static final int MAX_TIMEOUT_SECONDS = 3600;

    @Mixin
    private final ColorOption colorOption = new ColorOption();

    @Option(names = "--local", description = "Do not log in on other nodes.")
    private boolean local;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Option(names = "--quiet", description = "Do not print the progress to standard error.")
    private boolean quiet;

    @Option(names = "--version", description = "Print the version.")
    private boolean version;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The longest wait for each answer of a node, from 1 to 3600 (default ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 120;

    private StandaloneDoctor() {}

    public static void main(String[] arguments) {
        System.exit(
                List.of(arguments).equals(List.of(ProbeServer.ARGUMENT))
                        ? serve()
                        : commandLine().execute(arguments));
    }

    private static int serve() {
        try {
            ProbeServer.serve(DaemonStartupPrediction::rehearse);
            return ExitCode.OK;
        } catch (IOException failed) {
            return fail(ExitCode.ERROR, failed.getMessage());
        }
    }

    public static CommandLine commandLine() {
        CommandLine line = new CommandLine(new StandaloneDoctor());
        line.addSubcommand(new ExplainCommand("quorate-doctor", StandaloneDoctor::explanation));
        HelpCommand.addOption(line);
        line.setParameterExceptionHandler(
                (unusable, _) -> fail(ExitCode.USAGE, unusable.getMessage() + "; see 'quorate-doctor --help'"));
        return line.setExecutionExceptionHandler((exception, _, _) -> exception instanceof CommandFailure failure
                ? fail(failure.exitCode(), failure.getMessage())
                : fail(ExitCode.ERROR, "internal error, please report it: " + exception));
    }

    private static String explanation(String text) {
        return PlatformProbe.hasQuorate()
                ? text
                : new StockAdvice(Files.exists(Path.of("/usr/bin/pvecm"))).explanation(text);
    }

    private static int fail(int status, @Nullable String message) {
        say(String.valueOf(message));
        return status;
    }

    private static void say(String line) {
        System.err.println("quorate-doctor: " + TextFormatting.printable(line));
    }

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        if (version) {
            System.out.println(ProductVersion.withName());
            return ExitCode.OK;
        }
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--timeout must be from 1 to " + MAX_TIMEOUT_SECONDS + " seconds, not " + timeoutSeconds);
        }
        if (UnixAccounts.effectiveUser() != 0) {
            throw new CommandFailure("run it as root, because only root can query corosync and use root's ssh key");
        }
        StandaloneCollector collector = new StandaloneCollector(
                Path.of(System.getProperty("org.quorate.home")),
                Duration.ofSeconds(timeoutSeconds),
                quiet ? _ -> {} : StandaloneDoctor::say);
        try {
            StandaloneReport report = new StandaloneReport(collector.take(!local));
            System.out.print(json ? report.json() + "\n" : report.text(colorOption.areOn()));
            return report.exitStatus();
        } catch (IOException failed) {
            throw new CommandFailure("this node could not be examined: " + failed.getMessage());
        }
    }
}
