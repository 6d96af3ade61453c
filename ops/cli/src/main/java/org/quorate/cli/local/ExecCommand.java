package org.quorate.cli.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.posix.PosixException;
import org.quorate.posix.process.ProcessExec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate exec N COMMAND}. */
@Command(
        name = "exec",
        description = {
            "Run a program against a node of the local test cluster,"
                    + " as if that node were the machine's corosync. This works for"
                    + " corosync's own tools and for any program that uses libcpg, libquorum, libcmap and the like,"
                    + " which otherwise cannot reach a test node.",
            "The program runs in its own mount namespace, where new files in /etc, /run and /tmp are private."
        })
public final class ExecCommand implements Callable<Integer> {
    private static final String SCRIPT = "exec.sh";

    @Mixin
    private final LocalClusterOption local = new LocalClusterOption();

    @Parameters(index = "0", paramLabel = "N", description = "Node id.")
    private int id;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments (default: a shell).")
    private List<String> command = List.of();

    @Override
    public Integer call() throws CommandFailure {
        if (!command.isEmpty() && command.getFirst().startsWith("-")) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "options must come before the node id: quorate exec " + command.getFirst() + " ... " + id);
        }
        LocalClusterDaemon node = LocalClusterOption.node(local.cluster(), id);
        ProcessHandle _ = local.daemon(node);
        List<String> words = new ArrayList<>(List.of("unshare", "--mount"));
        if (!LocalClusterDirectory.isRoot()) {
            // An unprivileged user may mount in a user namespace in which it is mapped to root.
            words.add("--map-root-user");
        }
        words.addAll(List.of("sh", "-c", script(), "quorate", node.directory().toString()));
        words.addAll(command.isEmpty() ? shell(node) : command);
        System.out.flush();
        try {
            throw ProcessExec.exec(words);
        } catch (PosixException missing) {
            throw new CommandFailure("cannot run unshare (from the package util-linux): " + missing.errnoText());
        }
    }

    private static List<String> shell(LocalClusterDaemon node) {
        System.err.println("quorate: programs in this shell connect to " + node.name() + "; type 'exit' to leave it");
        String shell = System.getenv("SHELL");
        return List.of(shell == null || shell.isEmpty() ? "sh" : shell);
    }

    private static String script() {
        try (InputStream text = ExecCommand.class.getResourceAsStream(SCRIPT)) {
            if (text == null) {
                throw new IllegalStateException("no " + SCRIPT);
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
