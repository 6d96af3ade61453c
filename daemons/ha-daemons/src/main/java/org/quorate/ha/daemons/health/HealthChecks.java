package org.quorate.ha.daemons.health;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.ResourceSecrets;

/** Runs the check that the operator has given a service. */
public final class HealthChecks {
    private HealthChecks() {}

    /** Returns why the check has failed, which it also does if it takes longer than the timeout. */
    public static Optional<String> run(HealthCheck check, Duration timeout) {
        return switch (check) {
            case HealthCheck.Command command -> runCommand(command, timeout);
            // The driver of guests runs this one, because it knows the agent's socket.
            case HealthCheck.GuestAgent _ -> Optional.empty();
            case HealthCheck.Tcp tcp -> new SocketCheck(tcp.host(), tcp.port()).run(_ -> {}, timeout);
            case HealthCheck.Http http -> {
                HttpGet get = new HttpGet(uriOf(http));
                yield new SocketCheck(get.host(), get.port()).run(get::exchange, timeout);
            }
        };
    }

    private static URI uriOf(HealthCheck.Http http) {
        try {
            return new URI(http.url()).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new HaException("cannot run a health check - " + e.getReason(), e);
        }
    }

    private static Optional<String> runCommand(HealthCheck.Command command, Duration timeout) {
        try {
            // The line goes through a pipe, because every user can read the arguments of a process.
            CommandOutcome outcome = CommandOutcome.of(
                            List.of("/bin/sh", "-c", "eval \" $(cat)\" </dev/null"),
                            SurrogateEscape.encode(command.line()),
                            timeout)
                    .withOutput(output -> ResourceSecrets.hide(output, command));
            return outcome.hasSucceeded() ? Optional.empty() : Optional.of("the command " + outcome.describe());
        } catch (IOException e) {
            // That is the manager's trouble, and says nothing about the service.
            throw new HaException("cannot run a health check - " + e.getMessage(), e);
        }
    }
}
