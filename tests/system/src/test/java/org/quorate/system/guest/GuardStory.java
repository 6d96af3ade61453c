package org.quorate.system.guest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.daemons.linux.SocketGuardLink;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.ProcStat;
import org.quorate.posix.process.RawClock;

/**
 * Plays the LRM inside the guest of {@code GuardInQemuTest}, and prints what it observes as lines {@code story: NAME VALUE}. Times are
 * milliseconds on the guard's clock. It must never run on another machine, because each story ends with a reset.
 */
public final class GuardStory {
    private static final String UNIT = "db.service";
    private static final long PULSE_MILLIS = 20;
    private static final long WAIT_MILLIS = 60_000;

    /** This is more than twice the device's longest timeout. */
    private static final long SURVIVAL_MILLIS = 25_000;

    private final RawClock clock = new RawClock();
    private final PeerGuards peers;
    private SocketGuardLink link = newLink();

    private GuardStory(PeerGuards peers) {
        this.peers = peers;
    }

    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        if (ProcessHandle.current().parent().orElseThrow().pid() != 1
                || !Files.exists(Path.of("/modules/softdog.ko"))) {
            throw new IllegalStateException("this program resets its machine, so only the guest's init may start it");
        }
        GuardStory story = new GuardStory(PeerGuards.start());
        switch (arguments[0]) {
            case "isolation" -> story.upgradeAndIsolate();
            case "stall" -> story.stopAndStall();
            default -> throw new IllegalArgumentException("there is no story " + arguments[0]);
        }
    }

    private void upgradeAndIsolate() throws IOException, InterruptedException {
        Process guard = startGuard();
        Process service = startService();
        Thread.sleep(SURVIVAL_MILLIS);
        print("phase_after_waiting", ask(new GuardRequest.Query()).phase());

        upgrade(guard);
        Thread.sleep(SURVIVAL_MILLIS);
        print("phase_after_upgrade", ask(new GuardRequest.Query()).phase());
        print("timeout_after_upgrade", device("timeout"));
        print("service_after_upgrade", service.isAlive());

        await("the long lease of the upgrade has run down", () -> {
            GuardStatus status = ask(new GuardRequest.Query());
            return status.grantedUntil() - status.now() <= status.leaseMillis();
        });
        peers.cutOff();
        print("fault", clock.millis());
        // An answer may still be on its way.
        Thread.sleep(1000);
        awaitReset(ask(new GuardRequest.Query()).grantedUntil());
    }

    private void stopAndStall() throws IOException, InterruptedException {
        Process first = startGuard();
        startService().destroyForcibly().waitFor();
        print("released", ask(new GuardRequest.Release(List.of())).isAccepted());
        signal(first, "TERM");
        print("exit_status", first.waitFor());
        Thread.sleep(SURVIVAL_MILLIS);
        print("device_after_stop", device("state"));

        Process guard = startGuard();
        startService();
        long leaseEnd = ask(new GuardRequest.Query()).grantedUntil();
        signal(guard, "STOP");
        print("fault", clock.millis());
        awaitReset(leaseEnd);
    }

    private Process startGuard() throws IOException, InterruptedException {
        Process guard = new ProcessBuilder("nsenter", "-n/run/netns/guard", "quorate", "watchdog-mux")
                .inheritIO()
                .start();
        await("the guard listens", () -> Files.exists(GuardFrames.SOCKET));
        link = newLink();
        print(
                "has_watchdog",
                ask(new GuardRequest.Configure(PeerGuards.configOf(1), false)).hasWatchdog());
        print("driver", device("identity"));
        printPriorities(guard);
        return guard;
    }

    /** Gets a lease, and starts a service with {@code on-isolation reset} under it. */
    private Process startService() throws IOException, InterruptedException {
        await("the guard has a lease", () -> ask(new GuardRequest.Acquire()).hasLease());
        List<GuardedService> services = List.of(new GuardedService("systemd:" + UNIT, 1, OnIsolation.RESET, 0, true));
        if (!ask(new GuardRequest.Run(services, clock.millis())).isAccepted()) {
            throw new IllegalStateException("the guard refuses the service");
        }
        Process service = new ProcessBuilder("sleep", "3600").start();
        Path group = Files.createDirectories(Path.of("/sys/fs/cgroup/system.slice", UNIT));
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(service.pid()));
        Thread.sleep(2000);
        print("timeout", device("timeout"));
        return service;
    }

    private void upgrade(Process guard) throws IOException, InterruptedException {
        long began = clock.millis();
        signal(guard, "HUP");
        Path commandLine = Path.of("/proc", Long.toString(guard.pid()), "cmdline");
        await("the guard has replaced its program", () -> read(commandLine).contains("--resume="));
        await("the successor answers", () -> link.send(new GuardRequest.Query()).isPresent());
        print("upgrade_millis", clock.millis() - began);
        printPriorities(guard);
    }

    private static void printPriorities(Process guard) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + guard.pid() + "/task"))) {
            threads.flatMap(thread -> ProcStat.readIfVisible(thread).stream())
                    .forEach(stat -> print("priority", stat.realTimePriority()));
        }
    }

    /** Prints the time until the machine is reset. If that does not come, the story ends well after the lease. */
    private void awaitReset(long leaseEnd) throws InterruptedException {
        print("lease_end", leaseEnd);
        while (clock.millis() < leaseEnd + SURVIVAL_MILLIS) {
            print("alive", clock.millis());
            Thread.sleep(PULSE_MILLIS);
        }
    }

    private static SocketGuardLink newLink() {
        return new SocketGuardLink(GuardFrames.SOCKET, System.out::println);
    }

    private GuardStatus ask(GuardRequest request) {
        return link.send(request).orElseThrow(() -> new IllegalStateException("the guard does not answer " + request));
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = clock.millis() + WAIT_MILLIS;
        while (!condition.getAsBoolean()) {
            if (clock.millis() > end) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            Thread.sleep(100);
        }
    }

    private static void signal(Process process, String name) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot send SIG" + name);
        }
    }

    private static String device(String attribute) {
        return read(Path.of("/sys/class/watchdog/watchdog0", attribute)).strip();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void print(String name, Object value) {
        System.out.println("story: " + name + ' ' + value);
    }
}
