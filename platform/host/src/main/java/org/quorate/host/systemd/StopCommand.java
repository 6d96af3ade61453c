package org.quorate.host.systemd;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One of a unit's {@code ExecStop=} or {@code ExecStopPost=} commands, with the result of its last run.
 *
 * @param text the value as {@code systemctl show} prints it
 */
public record StopCommand(String text) {
    private static final Pattern LOCAL_CLEANUP =
            Pattern.compile("[-@:+!]*(\\S*/)?(true|sleep|rm|rmdir|touch|kill|echo|logger)( .*)?");

    /** These return while the guest or the unit still runs. */
    private static final Pattern ASYNCHRONOUS = Pattern.compile(
            "[-@:+!]*(\\S*/)?(virsh( .*)? shutdown|machinectl( .*)? (poweroff|stop)|systemctl( .*)? --no-block)( .*)?");

    /** Returns the commands of a phase, which is {@code ExecStop} or {@code ExecStopPost}. */
    public static List<StopCommand> of(UnitProperties unit, String phase) {
        return unit.all(phase).stream().map(StopCommand::new).toList();
    }

    /** Returns whether the success of a command line from a unit file can mean that work in another cgroup has ended. */
    public static boolean canEndWork(String line) {
        return !LOCAL_CLEANUP.matcher(line).matches()
                && !ASYNCHRONOUS.matcher(line).matches();
    }

    /** Returns whether the success of this command can mean that work in another cgroup has ended. */
    public boolean canEndWork() {
        return canEndWork(text.replaceFirst("^\\{ path=", ""));
    }

    /** Returns whether this is a stop by Compose, which also succeeds if nothing runs. */
    public boolean isCompose() {
        return text.matches(".*" + ContainerRuntime.DOCKER_LIKE + "[- ]compose .*");
    }

    /** Returns false if the command has not run, or if systemd has been reloaded since. */
    public boolean hasResult() {
        return !text.contains(" ; code=(null) ; ");
    }

    public boolean hasSucceeded() {
        return text.contains(" ; code=exited ; status=0");
    }

    /** Returns false also if the unit tells systemd to ignore the failure. */
    public boolean hasFailed() {
        return text.matches(".* ; ignore_errors=no ; .* ; status=[1-9][^;]*");
    }
}
