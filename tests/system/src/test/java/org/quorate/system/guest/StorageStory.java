package org.quorate.system.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.daemons.linux.DeadMappingCleaner;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.daemons.linux.SocketGuardLink;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.posix.process.RawClock;

/**
 * Plays the LRM and the other guards inside the guest of {@code StorageContainmentTest}. It takes lines of the form
 * {@code COMMAND NUMBER}, and prints {@code story: NUMBER PHASE} with the guard's phase when it has carried one out. The test outside
 * ends a wait that hangs.
 */
public final class StorageStory {
    private final RawClock clock = new RawClock();
    private final SocketGuardLink link = new SocketGuardLink(GuardFrames.SOCKET, System.out::println);
    private final PeerGuards peers;

    private StorageStory(PeerGuards peers) {
        this.peers = peers;
    }

    public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
        if (ProcessHandle.current().parent().orElseThrow().pid() != 1
                || !Files.exists(Path.of("/usr/lib/quorate/rig"))) {
            throw new IllegalStateException("this program resets its machine, so only the guest's init may start it");
        }
        StorageStory story = new StorageStory(PeerGuards.start());
        DeadMappingCleaner.start(System.out::println);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ", 2);
            switch (words[0]) {
                case "run" -> story.run(Long.parseLong(words[1]));
                case "isolate" -> story.isolate();
                case "rejoin" -> story.rejoin();
                default -> throw new IllegalArgumentException("there is no command " + line);
            }
            System.out.println("story: " + words[1] + ' '
                    + story.ask(new GuardRequest.Query()).phase());
        }
    }

    /** Puts the guest under a lease, with the default containment. */
    private void run(long token) throws InterruptedException {
        if (!ask(new GuardRequest.Configure(PeerGuards.configOf(1), false)).hasWatchdog()) {
            throw new IllegalStateException("the guard has no watchdog");
        }
        String sid = Files.exists(Path.of("/etc/pve/local/lxc/100.conf")) ? "ct:100" : "vm:100";
        List<GuardedService> services = List.of(new GuardedService(sid, token, OnIsolation.AUTO, 0, true));
        await(() -> ask(new GuardRequest.Acquire()).hasLease()
                && ask(new GuardRequest.Run(services, clock.millis())).isAccepted());
    }

    /** Cuts the guard off, and returns at the end of its lease, which is the earliest moment at which another node may take over. */
    private void isolate() throws InterruptedException {
        peers.cutOff();
        // An answer may still be on its way.
        Thread.sleep(1000);
        long leaseEnd = ask(new GuardRequest.Query()).grantedUntil();
        Thread.sleep(Math.max(0, leaseEnd - clock.millis()));
    }

    /** Does what the LRM does when it finds that another node has taken the VM over. */
    private void rejoin() throws InterruptedException {
        peers.reconnect();
        await(() -> ask(new GuardRequest.Release(List.of())).isAccepted());
    }

    private GuardStatus ask(GuardRequest request) {
        return link.send(request).orElseThrow(() -> new IllegalStateException("the guard does not answer " + request));
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(200);
        }
    }
}
