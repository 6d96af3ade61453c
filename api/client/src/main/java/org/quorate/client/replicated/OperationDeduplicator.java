package org.quorate.client.replicated;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.quorate.client.Member;

/**
 * Records which operations have been applied for each session. It is part of the replicated state, so that an operation
 * that is retransmitted after a membership change is applied only once and its sender learns the result. The operations
 * of a session are numbered from 1 and applied in that order.
 */
final class OperationDeduplicator {
    /** The number of results kept for each session. No session has more operations in flight. */
    static final int ANSWERS = 128;

    /** The number of absent sessions that are remembered, because partitioned members may return. */
    static final int MAX_ABSENT = 1000;

    private static final class Progress {
        long last;
        final byte[] answers = new byte[ANSWERS];
    }

    /** All known sessions, starting with the one that has been absent from a quorate ring the longest. */
    private final Map<MemberIncarnation, Progress> all = new LinkedHashMap<>();

    /**
     * Returns whether this is the session's next operation, rather than a duplicate or one that follows a lost
     * operation.
     */
    boolean expects(MemberIncarnation incarnation, long number) {
        return last(incarnation) + 1 == number;
    }

    void done(MemberIncarnation incarnation, long number, byte answer) {
        Progress progress = all.get(incarnation);
        if (progress == null) {
            throw new IllegalStateException(incarnation + " is not present");
        }
        progress.last = number;
        progress.answers[slot(number)] = answer;
    }

    /** Returns the number of the session's last applied operation, or -1 if the session is unknown. */
    long last(MemberIncarnation incarnation) {
        Progress progress = all.get(incarnation);
        return progress == null ? -1 : progress.last;
    }

    byte answer(MemberIncarnation incarnation, long number) {
        Progress progress = all.get(incarnation);
        if (progress == null || number > progress.last || number <= progress.last - ANSWERS) {
            throw new IllegalStateException("no answer to operation " + number + " of " + incarnation);
        }
        return progress.answers[slot(number)];
    }

    private static int slot(long number) {
        return (int) (number % ANSWERS);
    }

    /**
     * Marks these sessions as present.
     *
     * @param next the first operation number of each session, which is used if the session is unknown
     */
    void present(Map<MemberIncarnation, Long> next) {
        next.forEach((incarnation, number) -> {
            Progress known = all.remove(incarnation);
            if (known == null) {
                known = new Progress();
                known.last = number - 1;
            }
            all.put(incarnation, known);
        });
        forget(next.keySet());
    }

    private void forget(Set<MemberIncarnation> present) {
        Iterator<MemberIncarnation> oldest = all.keySet().iterator();
        for (int tooMany = all.size() - present.size() - MAX_ABSENT; tooMany > 0; tooMany--) {
            oldest.next();
            oldest.remove();
        }
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(all.size());
        for (Map.Entry<MemberIncarnation, Progress> one : all.entrySet()) {
            MemberIncarnation incarnation = one.getKey();
            out.writeInt(incarnation.member().nodeId());
            out.writeInt(incarnation.member().pid());
            out.writeLong(incarnation.incarnation());
            out.writeLong(one.getValue().last);
            out.write(one.getValue().answers);
        }
    }

    void read(DataInputStream in) throws IOException {
        all.clear();
        for (int count = in.readInt(); count > 0; count--) {
            MemberIncarnation incarnation =
                    new MemberIncarnation(new Member(in.readInt(), in.readInt()), in.readLong());
            Progress progress = new Progress();
            progress.last = in.readLong();
            in.readFully(progress.answers);
            all.put(incarnation, progress);
        }
    }
}
