package org.quorate.agent.http;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Decides which connections may stay open. Each kind of client has a room of its own, so strangers cannot lock the nodes out. In a
 * full room the client with the most connections gives way, so one client cannot lock another out. It is not thread-safe.
 *
 * @param <C> a connection
 */
final class ConnectionLimiter<C> {
    static final int PER_CLIENT = 64;
    static final int PER_ROOM = 256;

    /** So many connections of a client that has logged in are not held against it in a full room. A browser opens six. */
    static final int ALLOWANCE = 8;

    private static final int REMEMBERED_CLIENTS = 10_000;

    /** What a connection is doing, in the order in which connections are evicted. */
    enum Activity {
        /** Its request waits in the queue of the logins. */
        QUEUED,
        IDLE,
        /** Its request is being answered. */
        BUSY
    }

    /** The connections in the order in which they were opened or last changed their activity. */
    private final Map<C, State> open = new LinkedHashMap<>();

    private final Map<Client, Integer> counts = new HashMap<>();

    /** The clients that have shown valid credentials, the most recent last. */
    private final SequencedSet<Client> authenticated = new LinkedHashSet<>();

    private record State(Client client, Activity activity) {}

    /** Counts a new connection, and returns the one that must be closed in exchange. That may be the new one. */
    Optional<C> admit(C connection, Client client) {
        int own = counts.getOrDefault(client, 0);
        List<Map.Entry<C, State>> room = open.entrySet().stream()
                .filter(each -> each.getValue().client.kind() == client.kind())
                .toList();
        Optional<C> victim = Optional.empty();
        if (own >= PER_CLIENT || room.size() >= PER_ROOM) {
            victim = room.stream()
                    .filter(each -> mayEvict(each.getValue(), client, own))
                    .min(Comparator.comparingInt((Map.Entry<C, State> each) -> -load(each.getValue().client))
                            .thenComparing(each -> each.getValue().activity))
                    .map(Map.Entry::getKey);
            if (victim.isEmpty()) {
                return Optional.of(connection);
            }
            remove(victim.get());
        }
        open.put(connection, new State(client, Activity.IDLE));
        counts.merge(client, 1, Integer::sum);
        return victim;
    }

    private boolean mayEvict(State other, Client newcomer, int own) {
        boolean isBusy = other.activity == Activity.BUSY;
        if (other.client.equals(newcomer)) {
            return !isBusy;
        }
        // The first connection of a client always finds room, or else a stream from each of many addresses would keep
        // it out for good.
        return own == 0 || (own < PER_CLIENT && load(other.client) > load(newcomer) + (isBusy ? 1 : 0));
    }

    private int load(Client client) {
        return counts.getOrDefault(client, 0) - (authenticated.contains(client) ? ALLOWANCE : 0);
    }

    /** Gives the client of a connection its {@link #ALLOWANCE}, also for later connections. */
    void markAuthenticated(C connection) {
        State state = open.get(connection);
        if (state != null) {
            authenticated.addLast(state.client);
            if (authenticated.size() > REMEMBERED_CLIENTS) {
                authenticated.removeFirst();
            }
        }
    }

    void setActivity(C connection, Activity activity) {
        State state = open.remove(connection);
        if (state != null) {
            open.put(connection, new State(state.client, activity));
        }
    }

    void remove(C connection) {
        State state = open.remove(connection);
        if (state != null) {
            counts.computeIfPresent(state.client, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
