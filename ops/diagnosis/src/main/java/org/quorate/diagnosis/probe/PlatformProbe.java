package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.config.audit.ConfigurationAudit;
import org.quorate.config.audit.ConfigurationProblem;
import org.quorate.config.audit.StartupDryRun;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.fact.SecretRedactor;

/** Reads what the packages and the daemon of Quorate would check on this machine. */
public final class PlatformProbe {
    private static final Path LOCKSPACES = Path.of("/sys/kernel/dlm");

    private PlatformProbe() {}

    /** Returns whether the command {@code quorate} is installed. */
    public static boolean hasQuorate() {
        return ProbeSubprocess.exists("quorate");
    }

    public static PlatformFacts read(NodePaths paths, StartupDryRun dryRun, ProbeDeadline deadline) throws IOException {
        return new PlatformFacts(
                hasQuorate(),
                ProbeSubprocess.output(deadline, "sh", "-c", ". /etc/os-release && echo \"$ID $VERSION_ID\"")
                        .strip(),
                Files.isDirectory(Path.of("/run/systemd/system")),
                Files.exists(Path.of("/dev/fuse")),
                corosyncLibrary(deadline),
                ProcAndSysFiles.names(LOCKSPACES),
                Files.exists(paths.conf()) ? configErrors(paths.conf(), dryRun) : List.of());
    }

    /** dpkg-query fails, and prints nothing, for a package that it has never seen. */
    private static String corosyncLibrary(ProbeDeadline deadline) throws IOException {
        return ProbeSubprocess.exists("dpkg-query")
                ? new String(
                        ProbeSubprocess.run(deadline, new byte[0], "dpkg-query", "-Wf${Version}", "libcorosync-common4")
                                .output(),
                        UTF_8)
                : "";
    }

    private static List<String> configErrors(Path conf, StartupDryRun dryRun) {
        return ConfigurationAudit.here(conf.toString(), new ReadOnlyHostEnvironment(null, null), dryRun)
                .problems()
                .stream()
                .filter(ConfigurationProblem::isError)
                .map(problem -> problem.place() + ": " + problem.what() + ". " + problem.remedy())
                .map(new SecretRedactor(List.of())::redact)
                .toList();
    }
}
