package org.quorate.client.replicated;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.FencingToken;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.client.Quorum;
import org.quorate.client.RingChange;
import org.quorate.client.Subscription;
import org.quorate.client.connection.Scheduling;
import org.quorate.client.service.ConnectedCluster;

/**
 * A member's copy of a {@link Machine}. All copies are alike, because all members start from the same state and do the same operations in the
 * order of the group's messages.
 *
 * <p>After each change of members or ring there is a round: the first member calls for it, each says what it has, and all go on from the newest
 * state, which one of its owners sends if others lack it. Until then operations do nothing, and neither do they unless the nodes of all
 * members say that this ring has quorum. Whoever sent one sends it again when they count again; {@link Sessions} sees to it that it is done
 * once. As all this happens by messages of the group, all members do it at the same place among the operations.
 *
 * <p>An operation is confirmed when every member has done it. From then on each state that has any of these members in its past has it.
 */
final class Replica implements AutoCloseable {
    /** What operations do at present. */
    enum Phase {
        /** Nothing: the members are comparing their states, or do not know yet whether there is quorum. */
        FORMING,
        /** Nothing: there is no quorum, or no connection to the node. */
        NO_QUORUM,
        /** What they are meant to. */
        QUORATE
    }

    private static final Duration FIRST_STATE = Duration.ofSeconds(30);

    private final String what;
    private final Machine machine;
    private final Consumer<Replica> news;
    private final Scheduling scheduling;
    private final Lock lock;
    private final Scheduling.Gate changes;
    private final Outbox outbox;
    private final Session self;
    private final Group group;
    private final Subscription quorum;

    private final Sessions sessions = new Sessions();
    private final Requests requests = new Requests();
    private StateId state = StateId.FIRST;

    private List<Member> members = List.of();
    private RingId ring = RingId.NONE;
    private Standing ownStanding = Standing.UNKNOWN;
    private long rounds;
    /** Counts the changes of members or ring. */
    private long comparisons;

    private @Nullable Round round;
    private final Map<Member, Frame.Announcement> announced = new HashMap<>();
    private boolean isInStep;
    private final Map<Member, Standing> standings = new HashMap<>();
    private Phase phase = Phase.FORMING;
    private final Map<Member, FencingToken> applied = new HashMap<>();
    private FencingToken confirmed = FencingToken.NONE;
    private @Nullable ClusterException lost;
    private volatile boolean hasState;
    private volatile boolean isClosed;

    /**
     * Joins.
     *
     * @param kind of the machine, for the group's name and for messages
     * @param news called under the lock after everything that may have changed something
     */
    Replica(Cluster cluster, String kind, String name, Machine machine, Consumer<Replica> news) {
        ConnectedCluster connected = connected(cluster, kind);
        this.what = kind + " '" + name + "'";
        this.machine = machine;
        this.news = news;
        this.scheduling = connected.scheduling();
        this.lock = scheduling.newLock();
        this.changes = scheduling.newGate();
        this.outbox = new Outbox(scheduling, "quorate-" + kind);
        this.self = new Session(connected.self(), scheduling.nanoTime());
        this.rounds = self.incarnation();
        this.quorum = connected.followQuorum(this::onQuorum);
        boolean done = false;
        try {
            this.group = cluster.join("quorate-" + kind + "/" + name, new Listener());
            done = true;
        } finally {
            if (!done) {
                quorum.close();
            }
        }
        outbox.start(group);
    }

    /**
     * The cluster with what only this module needs of it.
     *
     * @throws IllegalArgumentException if it is of another class
     */
    static ConnectedCluster connected(Cluster cluster, String kind) {
        if (cluster instanceof ConnectedCluster connected) {
            return connected;
        }
        throw new IllegalArgumentException("a replicated " + kind
                + " needs a cluster that Cluster.connect, an EmbeddedNode or a TestCluster gave, not "
                + cluster.getClass().getName());
    }

    /**
     * Waits until this member has what the others have, for the first time.
     *
     * @throws ClusterTimeoutException if one of them does not say what it has; it has been closed then
     */
    void awaitState() {
        boolean done = false;
        try {
            await(() -> hasState, end(FIRST_STATE), "it had what the other members have", this::behind);
            done = true;
        } finally {
            if (!done) {
                close();
            }
        }
    }

    // ---- what the group and the node say

    /** An empty value means that this member may have missed a loss of quorum, so it assumes one. */
    private void onQuorum(Optional<Quorum> known) {
        told(() -> {
            ownStanding =
                    known.map(now -> new Standing(now.ring(), now.quorate())).orElse(Standing.UNKNOWN);
            outbox.add(new Frame.Opinion(ownStanding));
        });
    }

    private final class Listener implements GroupListener {
        @Override
        public void onChange(GroupChange change) {
            told(() -> {
                members = change.members();
                lost = null;
                compare();
            });
        }

        @Override
        public void onRing(RingChange change) {
            told(() -> {
                // the first one only says which ring it was joined in, and the other members are not told
                boolean isFirst = ring.equals(RingId.NONE);
                boolean isOther = !ring.equals(change.ring());
                ring = change.ring();
                if (isFirst) {
                    announce();
                } else if (isOther) {
                    compare();
                }
            });
        }

        @Override
        public void onLost(ClusterException cause) {
            told(() -> {
                members = List.of();
                ring = RingId.NONE;
                lost = cause;
                compare();
                phase = Phase.NO_QUORUM;
            });
        }

        @Override
        public void onMessage(GroupMessage message) {
            Member sender = message.sender();
            Frame frame = Frame.decode(sender, message.content());
            told(() -> {
                switch (frame) {
                    case Frame.Begin begin -> onBegin(new Round(sender, begin.number()));
                    case Frame.Announcement one -> onAnnouncement(sender, one);
                    case Frame.Snapshot snapshot -> onSnapshot(snapshot);
                    case Frame.Opinion opinion -> {
                        standings.put(sender, opinion.standing());
                        judge();
                    }
                    case Frame.Operation operation -> onOperation(sender, operation);
                    case Frame.Applied one -> onApplied(sender, one);
                }
            });
        }
    }

    private void told(Runnable event) {
        locked(() -> {
            event.run();
            news.accept(this);
        });
        changes.signal();
    }

    // ---- a round

    /** Who is here has changed: nothing is done until all have said what they have. */
    private void compare() {
        comparisons++;
        round = null;
        announced.clear();
        standings.clear();
        applied.clear();
        confirmed = FencingToken.NONE;
        isInStep = false;
        phase = Phase.FORMING;
        outbox.clear();
        if (!members.isEmpty() && members.getFirst().equals(self.member())) {
            outbox.add(new Frame.Begin(++rounds));
        }
    }

    /** The first call after a change counts, also one that was meant for the change before: it comes to all members here. */
    private void onBegin(Round begun) {
        if (round == null) {
            round = begun;
            announce();
        }
    }

    /** All members end the round at the same place, and have to know the ring by then. */
    private void announce() {
        if (round != null && !ring.equals(RingId.NONE)) {
            outbox.add(new Frame.Announcement(
                    round, self.incarnation(), requests.next(), state, ownStanding, scheduling.epochMicros()));
        }
    }

    private void onAnnouncement(Member sender, Frame.Announcement one) {
        if (!one.round().equals(round)) {
            return;
        }
        announced.put(sender, one);
        standings.put(sender, one.standing());
        if (!announced.keySet().containsAll(members)) {
            return;
        }
        StateId newest = newest();
        Member provider = null;
        boolean areAlike = true;
        for (Member member : members) {
            boolean hasNewest = announcement(member).state().equals(newest);
            areAlike &= hasNewest;
            if (hasNewest && provider == null) {
                provider = member;
            }
        }
        if (areAlike) {
            goOn();
        } else if (self.member().equals(provider)) {
            outbox.add(new Frame.Snapshot(one.round(), write()));
        }
    }

    private Frame.Announcement announcement(Member member) {
        Frame.Announcement found = announced.get(member);
        if (found == null) {
            throw new IllegalStateException(member + " has announced nothing");
        }
        return found;
    }

    private StateId newest() {
        StateId newest = StateId.FIRST;
        for (Frame.Announcement one : announced.values()) {
            newest = one.state().compareTo(newest) > 0 ? one.state() : newest;
        }
        return newest;
    }

    private void onSnapshot(Frame.Snapshot snapshot) {
        if (!snapshot.round().equals(round) || isInStep) {
            return;
        }
        StateId newest = newest();
        if (!state.equals(newest)) {
            read(snapshot.content());
            state = newest;
        }
        goOn();
    }

    private void goOn() {
        isInStep = true;
        hasState = true;
        judge();
    }

    private byte[] write() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            sessions.write(out);
            machine.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // there is none in memory
        }
        return bytes.toByteArray();
    }

    private void read(byte[] content) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(content))) {
            sessions.read(in);
            machine.read(in);
        } catch (IOException e) {
            throw new ClusterException(what + ": the state that another member sent makes no sense", e);
        }
    }

    // ---- operations

    /** Whether operations count may have changed. */
    private void judge() {
        Phase now = isInStep ? quorumOfAll() : Phase.FORMING;
        boolean begins = now == Phase.QUORATE && phase != Phase.QUORATE;
        phase = now;
        if (begins) {
            begin();
        }
    }

    private Phase quorumOfAll() {
        boolean isQuorate = true;
        for (Member member : members) {
            Standing standing = standings.getOrDefault(member, Standing.UNKNOWN);
            if (!standing.ring().equals(ring)) {
                return Phase.FORMING;
            }
            isQuorate &= standing.isQuorate();
        }
        // an application may outlive all state directories of its cluster, whose rings are numbered from the start then
        boolean isOfOtherTimes = Long.compareUnsigned(state.version().ringSequence(), ring.seq()) > 0;
        return isQuorate && !isOfOtherTimes ? Phase.QUORATE : Phase.NO_QUORUM;
    }

    private void begin() {
        Map<Session, Long> present = new LinkedHashMap<>();
        for (Member member : members) {
            Frame.Announcement one = announcement(member);
            present.put(new Session(member, one.incarnation()), one.next());
        }
        ByteBuffer who = ByteBuffer.allocate(2 * Long.BYTES * present.size());
        present.keySet()
                .forEach(one -> who.putInt(one.member().nodeId())
                        .putInt(one.member().pid())
                        .putLong(one.incarnation()));
        advance(firstVersion(), who.array());
        sessions.present(present);
        machine.begin(List.copyOf(present.keySet()), state.version());
        requests.resume(sessions, self, sessions.last(self), state.version(), this::send);
        tellApplied();
    }

    /**
     * Members that have all left took their count of versions with them, and the ring may be the same still. The nodes keep nothing for a group
     * without members, so only the time tells that these members come after those. No operation takes less than 1 µs, so the count never
     * overtakes the clock.
     */
    private FencingToken firstVersion() {
        FencingToken next = nextVersion();
        long epoch = next.epoch();
        for (Member member : members) {
            epoch = Math.max(epoch, announcement(member).epochMicros());
        }
        return new FencingToken(next.ringSequence(), epoch);
    }

    private FencingToken nextVersion() {
        return FencingToken.after(state.version(), new Quorum(true, ring, List.of()));
    }

    private void advance(FencingToken version, byte[] done) {
        CRC32C sum = new CRC32C();
        sum.update(done);
        state = state.after(version, sum.getValue());
    }

    private void send(Requests.Request request) {
        request.isSent = true;
        outbox.add(new Frame.Operation(self.incarnation(), request.number, request.operation));
    }

    private void onOperation(Member sender, Frame.Operation operation) {
        Session session = new Session(sender, operation.incarnation());
        if (phase != Phase.QUORATE || !sessions.expects(session, operation.number())) {
            return;
        }
        byte[] content = operation.content();
        advance(nextVersion(), operation.encode());
        byte answer = content.length == 0 ? Machine.DONE : machine.apply(session, content, state.version());
        sessions.done(session, operation.number(), answer);
        if (session.equals(self)) {
            requests.applied(operation.number(), answer, state.version());
        }
        tellApplied();
    }

    private void tellApplied() {
        if (round != null) {
            outbox.add(new Frame.Applied(round, state.version()));
        }
    }

    private void onApplied(Member sender, Frame.Applied one) {
        if (!one.round().equals(round)) {
            return;
        }
        applied.put(sender, one.version());
        if (applied.keySet().containsAll(members)) {
            confirmed = applied.values().stream().min(FencingToken::compareTo).orElseThrow();
            machine.confirm(confirmed);
            requests.confirm(confirmed);
        }
    }

    // ---- what this process wants; by its threads

    /**
     * Has an operation done and waits until every member has done it.
     *
     * @return the machine's answer
     * @throws ClusterTimeoutException if it is not in time; if it was not sent by then, it never will be, and what was sent is done before the next one
     */
    byte ask(byte[] operation, Duration patience) {
        return ask(operation, end(patience));
    }

    /**
     * As {@link #ask}, but if the answer is {@link Machine#DONE} it also waits until every member knows that the operation is confirmed.
     * An empty operation that is sent after the confirmation is ordered behind it, so who has done that one in the same round knows.
     */
    byte askUntilKnown(byte[] operation, Duration patience) {
        long end = end(patience);
        long beforeLast = locked(() -> comparisons);
        byte answer = ask(operation, end);
        boolean isKnown = answer != Machine.DONE;
        while (!isKnown) {
            long before = locked(() -> comparisons);
            byte _ = ask(new byte[0], end);
            isKnown = locked(() -> comparisons) == beforeLast;
            beforeLast = before;
        }
        return answer;
    }

    private byte ask(byte[] operation, long end) {
        Requests.@Nullable Request request = null;
        while (request == null) {
            await(requests::hasRoom, end, "it was the turn of this operation", this::behind);
            request = locked(() -> requests.hasRoom() ? submit(operation, true) : null);
        }
        Requests.Request made = request;
        boolean done = false;
        try {
            await(() -> made.isConfirmed, end, "all members confirmed the operation", this::behind);
            done = true;
            return made.answer;
        } finally {
            if (!done) {
                locked(() -> requests.withdraw(made));
            }
        }
    }

    /** Has an operation done, at some time. */
    Requests.Request post(byte[] operation) {
        return locked(() -> submit(operation, false));
    }

    /** Whether a posted operation was never sent, and now never will be. */
    boolean takeBack(Requests.Request request) {
        return locked(() -> requests.takeBack(request));
    }

    private Requests.Request submit(byte[] operation, boolean isAsked) {
        Requests.Request request = requests.add(operation, isAsked);
        if (phase == Phase.QUORATE) {
            send(request);
        }
        return request;
    }

    /**
     * Waits for a condition, which takes no lock and is looked at after every event.
     *
     * @param end on the clock of {@link Scheduling#nanoTime}
     * @param waitedFor for the exception, after "before"
     * @param obstacle for the exception, if it is nothing that keeps all operations from being done
     */
    void await(BooleanSupplier condition, long end, String waitedFor, Supplier<String> obstacle) {
        try {
            boolean held = changes.await(() -> condition.getAsBoolean() || isClosed, end - scheduling.nanoTime());
            if (isClosed) {
                throw new ClusterException(what + " has been closed");
            }
            if (!held) {
                throw new ClusterTimeoutException(
                        what + ": given up before " + waitedFor + "; " + locked(() -> obstacle(obstacle)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException(what + ": interrupted before " + waitedFor, e);
        }
    }

    /** The end of so much patience, for {@link #await}. */
    long end(Duration patience) {
        return scheduling.nanoTime() + TimeUnit.NANOSECONDS.convert(patience);
    }

    private String obstacle(Supplier<String> own) {
        ClusterException cause = lost;
        if (cause != null) {
            return "there is no connection to the node: " + cause.getMessage();
        }
        return switch (phase()) {
            case NO_QUORUM -> "this part of the cluster has no quorum";
            case FORMING -> "members that have not said what they have: " + without(announced.keySet());
            case QUORATE -> own.get();
        };
    }

    private String behind() {
        return "members that are behind: " + without(upToDate());
    }

    private Set<Member> upToDate() {
        return members.stream()
                .filter(member -> state.version().equals(applied.get(member)))
                .collect(Collectors.toSet());
    }

    private String without(Set<Member> known) {
        List<Member> missing =
                members.stream().filter(member -> !known.contains(member)).toList();
        return missing.isEmpty() ? "none" : missing.toString();
    }

    // ---- for the machine's owner

    <T extends @Nullable Object> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    Session self() {
        return self;
    }

    Scheduling scheduling() {
        return scheduling;
    }

    /**
     * Under the lock. A loss of quorum on this node counts at once. The members agree on it only later, by a message that a broken ring
     * does not deliver and in a round that a stalled member holds up. Quorum in another ring than the group's does not make the
     * group's state current, because the group's events may be behind.
     */
    Phase phase() {
        if (!ownStanding.isQuorate()) {
            return Phase.NO_QUORUM;
        }
        return phase == Phase.QUORATE && !ownStanding.ring().equals(ring) ? Phase.FORMING : phase;
    }

    /** Whether all members have this version; under the lock. */
    boolean isConfirmed(FencingToken version) {
        return phase == Phase.QUORATE && version.compareTo(confirmed) <= 0;
    }

    /** Leaves. Who waits for something is told that this has been closed. */
    @Override
    public void close() {
        isClosed = true;
        changes.signal();
        outbox.close();
        try {
            quorum.close();
        } finally {
            group.close();
        }
    }
}
