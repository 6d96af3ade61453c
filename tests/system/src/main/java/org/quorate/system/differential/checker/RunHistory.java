package org.quorate.system.differential.checker;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The histories of all clients of one run.
 *
 * @param ring a description of the ring, for use in findings
 * @param corosyncNodes the nodes that ran corosync; some exceptions of the checker apply only to their clients
 * @param steps the script's text for each phase; the first is the start
 * @param clients the histories, sorted by client name
 */
public record RunHistory(
        String ring, Set<Integer> corosyncNodes, VotingRules rules, List<String> steps, List<ClientHistory> clients) {
    public RunHistory {
        corosyncNodes = Set.copyOf(corosyncNodes);
        steps = List.copyOf(steps);
        clients =
                clients.stream().sorted((a, b) -> a.name().compareTo(b.name())).toList();
    }

    /** Returns the total number of messages delivered to all clients. */
    public long deliveries() {
        return clients.stream()
                .mapToLong(client -> client.all(Observation.Delivered.class).size())
                .sum();
    }

    boolean isOnCorosync(ClientHistory client) {
        return corosyncNodes.contains(client.name().node());
    }

    /** Returns the client that has a member's node id and process id. */
    Optional<ClientHistory> client(Observation.Member member) {
        return clients.stream()
                .filter(client -> client.name().node() == member.node() && client.pid() == member.pid())
                .findFirst();
    }

    /** Returns the name of a member's client, or its node id and process id if no client matches. */
    String nameOf(Observation.Member member) {
        return client(member).map(client -> client.name().toString()).orElse(member.text());
    }

    /** Describes a phase and its step, for use in findings. */
    String phaseText(int phase) {
        return "phase " + phase + " (" + steps.get(phase) + ")";
    }
}
