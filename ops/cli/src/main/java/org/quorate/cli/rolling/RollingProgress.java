package org.quorate.cli.rolling;

import java.io.IOException;
import java.time.Duration;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** Prints the progress of a rolling operation. It only reads, so ending it has no effect on the operation. */
record RollingProgress(ManagedHost host, OperatorConsole console) {
    /** Returns the exit status when the operation has ended or paused. */
    int follow(RollingState begun) throws IOException, CommandFailure {
        console.warn(
                "The operation goes on without this command; 'quorate rolling status --wait' follows it on any node.");
        RollingState state = begun;
        String shown = "";
        long changedAtNanos = host.time().nanoTime();
        while (state.status() == Status.RUNNING) {
            host.time().pause(Duration.ofSeconds(1));
            String line;
            try {
                host.etcPve().requireMount();
                RollingState current = new RollingFile(host)
                        .read()
                        .orElseThrow(() -> new OperationException("the state file is missing"));
                if (!current.id().equals(begun.id())) {
                    throw new CommandFailure("another operation has replaced this one; see 'quorate rolling status'");
                }
                changedAtNanos =
                        current.equals(state) ? changedAtNanos : host.time().nanoTime();
                state = current;
                line = RollingFormatter.progress(state);
            } catch (IOException e) {
                // This node's own turn restarts pmxcfs.
                line = "waiting for /etc/pve: " + OperationException.of(e).text();
            }
            if (state.status() == Status.RUNNING && !line.equals(shown)) {
                console.warn("%tT %s".formatted(host.time().millis(), line));
                shown = line;
            }
            if (Duration.ofNanos(host.time().nanoTime() - changedAtNanos).toSeconds()
                    > 2L * state.plan().timeoutSeconds()) {
                throw new CommandFailure(
                        ExitCode.TIMEOUT,
                        "this node sees no progress; run 'quorate doctor', or 'quorate rolling status' on another node");
            }
        }
        console.print(RollingFormatter.status(state));
        return state.status() == Status.DONE ? ExitCode.OK : ExitCode.ERROR;
    }
}
