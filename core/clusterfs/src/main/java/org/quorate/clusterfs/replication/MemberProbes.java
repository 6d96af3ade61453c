package org.quorate.clusterfs.replication;

import java.util.List;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;

/**
 * Probes the members while the group waits, and answers the probes of others. The daemon of a member that does not
 * answer evicts it.
 *
 * <p>The waiting members must not exclude it themselves. To them, a member that misses packets looks like a sick one,
 * and that member could later write in a quorum without knowing that it has missed commits.
 */
final class MemberProbes {
    private final ReplicationStateMachine machine;

    /** Whether a probe is in flight. More of them would pile up while the ring stalls. */
    private boolean isProbeUnderWay;

    /** Whether no other member has sent anything since the last probe. */
    private boolean isUnanswered;

    MemberProbes(ReplicationStateMachine machine) {
        this.machine = machine;
    }

    /** Tells the daemon that this process answers probes, and so may be evicted. */
    void admitted() {
        isProbeUnderWay = false;
        sendAlive();
    }

    void probe(List<CpgProcessId> awaited) {
        List<CpgProcessId> others = awaited.stream()
                .filter(member ->
                        !member.equals(machine.self()) && machine.members().contains(member))
                .toList();
        if (!others.isEmpty() && !isProbeUnderWay) {
            isProbeUnderWay = true;
            isUnanswered = true;
            machine.send(time -> DcdbExtensionMessage.probe(others, time));
        }
    }

    void heardFrom(CpgProcessId sender) {
        isUnanswered &= sender.equals(machine.self());
    }

    /** Returns whether the last probe has had no answer, and forgets it. */
    boolean takeUnanswered() {
        boolean result = isUnanswered;
        isUnanswered = false;
        return result;
    }

    /** Returns whether the probe asks this member for a sign of life. */
    boolean probeReceived(CpgProcessId sender, DcdbExtensionMessage probe) {
        isProbeUnderWay &= !sender.equals(machine.self());
        return probe.probes(machine.self());
    }

    void sendAlive() {
        machine.send(DcdbExtensionMessage::alive);
    }
}
