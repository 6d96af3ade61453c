package org.quorate.system.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.system.differential.checker.ClientHistory;
import org.quorate.system.differential.checker.ClientName;
import org.quorate.system.differential.checker.Observation;

/** A client of one node that records what it observes. */
abstract class ObservingClient {
    private final ClientName name;
    private final List<Observation> observations = new ArrayList<>();
    private long lastMillis;
    private boolean hasEnded;
    private int phase = -1;
    private boolean hasToldVotes;
    private List<Observation.Member> group = List.of();
    private Optional<Observation.Ring> ring = Optional.empty();
    private final Map<String, Integer> sent = new HashMap<>();
    private final Map<String, Integer> delivered = new HashMap<>();

    ObservingClient(ClientName name) {
        this.name = name;
    }

    ClientName name() {
        return name;
    }

    /** Returns the process id that other members see. */
    abstract int pid();

    /** Records that a phase begins. This must be the first call on a client. */
    abstract void phase(int number);

    /** Requests to join the group. A later configuration change confirms the membership. */
    abstract void join();

    abstract void leave();

    /** Kills the client's process. */
    abstract void die();

    /** Ends the client after its node has exited. */
    abstract void endWithNode();

    abstract void send(MessageBatch batch);

    /** Returns whether the node has accepted all messages that were to be sent. */
    abstract boolean hasSentAll();

    /** Queries the node's votes and records them. */
    abstract void queryVotes();

    /** Records an observation, unless the client has ended. Any thread may call this method. */
    final synchronized void write(Observation observation, long nowMillis) {
        if (!hasEnded) {
            observations.add(observation);
            lastMillis = nowMillis;
            take(observation);
        }
    }

    private void take(Observation observation) {
        switch (observation) {
            case Observation.Sent message -> sent.merge(MessageBatch.prefix(message.id()), 1, Integer::sum);
            case Observation.Delivered message -> delivered.merge(MessageBatch.prefix(message.id()), 1, Integer::sum);
            case Observation.Group change -> group = change.members();
            case Observation.Phase next -> {
                phase = next.number();
                hasToldVotes = false;
            }
            case Observation.Votes ignored -> hasToldVotes = true;
            case Observation.End ignored -> hasEnded = true;
            case Observation.Ring now -> ring = Optional.of(now);
            default -> {
                // Only the checker needs the other observations.
            }
        }
    }

    private boolean isOwn(Observation.Member member) {
        return member.node() == name.node() && member.pid() == pid();
    }

    /** Returns how many messages of a batch the node has accepted. */
    final synchronized int sent(String prefix) {
        return sent.getOrDefault(prefix, 0);
    }

    /** Returns how many messages of a batch were delivered to this client. */
    final synchronized int delivered(String prefix) {
        return delivered.getOrDefault(prefix, 0);
    }

    final synchronized boolean hasEnded() {
        return hasEnded;
    }

    /** Returns the time of the last observation. */
    final synchronized long lastMillis() {
        return lastMillis;
    }

    /** Returns whether the last group membership that this client saw includes itself. */
    final boolean isInGroup() {
        return sees(this);
    }

    /** Returns whether the last group membership that this client saw includes the other client. */
    final synchronized boolean sees(ObservingClient other) {
        return group.stream().anyMatch(other::isOwn);
    }

    /** Returns the size of the last group membership that this client saw. */
    final synchronized int groupSize() {
        return group.size();
    }

    /** Returns the last ring that this client saw. */
    final synchronized Optional<Observation.Ring> ring() {
        return ring;
    }

    /** Returns whether the client has recorded the start of this phase. */
    final synchronized boolean hasBegun(int number) {
        return phase >= number;
    }

    /** Returns whether the client has recorded its votes in this phase. */
    final synchronized boolean hasReportedVotes() {
        return hasToldVotes;
    }

    final synchronized ClientHistory history() {
        return new ClientHistory(name, pid(), observations);
    }
}
