package org.quorate.agent.http;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which connections may stay open. Each kind of client has a room of its own, so strangers cannot lock the nodes out. In a
 * full room the client with the most connections gives way, so one client cannot lock another out. It is not thread-safe.
 *
 * @param <C> a connection
 */
final class ConnectionLimiter<C> {
    static final int PER_CLIENT = 64;
    static final int PER_ROOM = 256;

    /** The connections in the order in which they were opened or last became idle. */
    private final Map<C, State> open = new LinkedHashMap<>();

    private final Map<Client, Integer> counts = new HashMap<>();

    /** A connection is busy while a request on it is being answered. */
    private record State(Client client, boolean isBusy) {}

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
                    .min(Comparator.comparing((Map.Entry<C, State> each) -> -count(each.getValue()))
                            .thenComparing(each -> each.getValue().isBusy))
                    .map(Map.Entry::getKey);
            if (victim.isEmpty()) {
                return Optional.of(connection);
            }
            remove(victim.get());
        }
        open.put(connection, new State(client, false));
        counts.merge(client, 1, Integer::sum);
        return victim;
    }

    private boolean mayEvict(State other, Client newcomer, int own) {
        if (other.client.equals(newcomer)) {
            return !other.isBusy;
        }
        // The first connection of a client always finds room, or else a stream from each of many addresses would keep
        // it out for good.
        return own == 0 || (own < PER_CLIENT && count(other) > (other.isBusy ? own + 1 : own));
    }

    private int count(State state) {
        return counts.getOrDefault(state.client, 0);
    }

    void setBusy(C connection, boolean isBusy) {
        State state = open.remove(connection);
        if (state != null) {
            open.put(connection, new State(state.client, isBusy));
        }
    }

    void remove(C connection) {
        State state = open.remove(connection);
        if (state != null) {
            counts.computeIfPresent(state.client, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
