package org.quorate.agent;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.agent.http.Client;
import org.quorate.management.OperationException;
import org.quorate.management.spi.HostClock;

/**
 * Makes attempts to log in wait for their turn. A client has one attempt at a time, and a failed attempt keeps its turn for the penalty, which
 * limits guessing. Each kind of client waits in a lane of its own, so those who guess cannot delay those who are known.
 */
final class LoginQueue {
    static final Duration PENALTY = Duration.ofSeconds(3);

    /** The number of concurrent attempts in each lane. */
    static final int LANE_WIDTH = 4;

    /** The longest wait for a turn. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int REMEMBERED_CLIENTS = 10_000;
    private static final long POLL_MS = 200;

    /** Checks a credential. */
    @FunctionalInterface
    interface Attempt {
        boolean succeeds() throws IOException;
    }

    private enum Lane {
        /** This machine, the nodes, and clients that have logged in before. A typo does not cost them this lane. */
        KNOWN,
        NEW,
        SUSPECT
    }

    /** An attempt that waits or runs. */
    private static final class Turn {
        final Client client;
        boolean isRunning;
        Lane lane = Lane.NEW;

        Turn(Client client) {
            this.client = client;
        }
    }

    private final HostClock clock;
    private final List<Turn> turns = new ArrayList<>();

    /** The clients that have failed, the most recent last. */
    private final SequencedSet<Client> failed = new LinkedHashSet<>();

    /** The clients that have logged in. They are kept apart, so that failures cannot make the queue forget them. */
    private final SequencedSet<Client> known = new LinkedHashSet<>();

    LoginQueue(HostClock clock) {
        this.clock = clock;
    }

    /**
     * Runs an attempt when it is the client's turn, and returns its result.
     *
     * @param isAbandoned tells whether the client has stopped waiting
     * @throws OperationException if the turn has not come in time
     */
    boolean attempt(Client client, BooleanSupplier isAbandoned, Attempt attempt) throws IOException {
        Turn turn = new Turn(client);
        try {
            await(turn, isAbandoned);
            long start = clock.nanoTime();
            boolean isRight = attempt.succeeds();
            remember(client, isRight);
            if (!isRight) {
                clock.pause(PENALTY.minusNanos(clock.nanoTime() - start));
            }
            return isRight;
        } finally {
            end(turn);
        }
    }

    private synchronized void await(Turn turn, BooleanSupplier isAbandoned) throws IOException {
        turns.add(turn);
        startNext();
        long start = clock.nanoTime();
        while (!turn.isRunning) {
            if (isAbandoned.getAsBoolean() || clock.nanoTime() - start > PATIENCE.toNanos()) {
                throw new OperationException(OperationException.Kind.BUSY, "too many logins at once; try again");
            }
            try {
                wait(POLL_MS);
            } catch (InterruptedException serverStops) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    /** Starts the turns that may run, oldest first. */
    private void startNext() {
        Set<Client> active = new HashSet<>();
        Map<Lane, Integer> running = new EnumMap<>(Lane.class);
        for (Turn turn : turns) {
            if (turn.isRunning) {
                active.add(turn.client);
                running.merge(turn.lane, 1, Integer::sum);
            }
        }
        for (Turn turn : turns) {
            Lane lane = laneOf(turn.client);
            if (running.getOrDefault(lane, 0) < LANE_WIDTH && active.add(turn.client)) {
                running.merge(lane, 1, Integer::sum);
                turn.lane = lane;
                turn.isRunning = true;
                notifyAll();
            }
        }
    }

    private Lane laneOf(Client client) {
        if (client.kind() != Client.Kind.STRANGER || known.contains(client)) {
            return Lane.KNOWN;
        }
        return failed.contains(client) ? Lane.SUSPECT : Lane.NEW;
    }

    private synchronized void remember(Client client, boolean isRight) {
        SequencedSet<Client> clients = isRight ? known : failed;
        clients.addLast(client);
        if (clients.size() > REMEMBERED_CLIENTS) {
            clients.removeFirst();
        }
    }

    /** The client's other attempts go to the back, so that the clients of a lane take turns however many each has sent. */
    private synchronized void end(Turn turn) {
        turns.remove(turn);
        turns.sort(Comparator.comparing(other -> turn.isRunning && other.client.equals(turn.client)));
        startNext();
    }
}
