package org.quorate.system.differential.checker;

import java.util.Comparator;

/**
 * The name of a client, which is the same in all runs of a script regardless of its process id.
 *
 * @param client the number of the client on its node, from 1
 * @param life the incarnation, which starts at 1 and grows with each restart of the client
 */
public record ClientName(int node, int client, int life) implements Comparable<ClientName> {
    private static final Comparator<ClientName> ORDER = Comparator.comparingInt(ClientName::node)
            .thenComparingInt(ClientName::client)
            .thenComparingInt(ClientName::life);

    @Override
    public int compareTo(ClientName other) {
        return ORDER.compare(this, other);
    }

    /** Returns a name such as {@code 3.1.2}, for node 3, client 1, incarnation 2. */
    @Override
    public String toString() {
        return node + "." + client + "." + life;
    }
}
