package org.quorate.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.quorate.management.Refusal;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.Tickets;
import org.quorate.management.linux.LinuxMachine;

/**
 * The key of logins: the cluster's, as the tree has it now or had it last. Until there has been one, a key of this process stands in, so that root
 * can log in to a node whose file system is broken or was never used.
 */
final class TicketKey {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    /** Longer than the tree takes no call while a ring is formed. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private final Path file;
    private final TreeReading reading = new TreeReading(this::read);
    private volatile Tickets tickets =
            new Tickets(Secrets.random(LinuxMachine.INSTANCE.random(), 32), Clock.systemUTC());

    TicketKey(Path file) {
        this.file = file;
    }

    Tickets tickets() {
        boolean _ = reading.await(PATIENCE);
        return tickets;
    }

    /** Before a request that needs the tree. Else such requests would hang until they have all connections. */
    void requireAnsweringTree() throws Refusal {
        if (!reading.await(SILENCE)) {
            throw new Refusal("/etc/pve does not answer; see 'quorate doctor'");
        }
    }

    private void read() {
        tickets = ofTree().orElse(tickets);
    }

    private Optional<Tickets> ofTree() {
        try {
            return Optional.of(new Tickets(Files.readAllBytes(file), Clock.systemUTC()));
        } catch (IOException away) {
            return Optional.empty();
        }
    }
}
