package org.quorate.clusterfs.replication;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.clusterfs.message.CpgProcessId;

/**
 * The reason why callers are waiting, and the nodes responsible.
 *
 * @param text the explanation for the log
 * @param nodeIds the unsigned IDs of the nodes that the text names
 * @param waitsForCorosync whether corosync holds the writes up, so that the named nodes are not at fault
 */
record WaitReason(String text, List<Integer> nodeIds, boolean waitsForCorosync) {
    private static final String ADVICE = "; check the disk of that node, and restart pmxcfs there";

    WaitReason(String text, List<Integer> nodeIds) {
        this(text, nodeIds, false);
    }

    static WaitReason by(ReplicationStateMachine machine, ReplicatedState replicatedState) {
        GroupMemberTable members = machine.members();
        List<CpgProcessId> awaited = machine.policy().awaited();
        if (machine.policy().awaitsWitness()) {
            return new WaitReason(
                            "qnetd has not recorded that this node goes on alone; check corosync-qdevice", List.of())
                    .ofCorosync();
        }
        return switch (machine.mode()) {
            case START ->
                new WaitReason("corosync has not admitted this node to the process group yet", List.of()).ofCorosync();
            case START_SYNC ->
                machine.isCollecting()
                        ? naming("no state received from %s" + ADVICE, awaited.isEmpty() ? members.silent() : awaited)
                        : naming(
                                "no sync request received from %s" + ADVICE,
                                List.of(members.all().getFirst()));
            case UPDATE -> updates(machine, replicatedState.leader(), List.of(machine.self()));
            case SYNCED -> {
                if (!machine.policy().newerFilesOn().isEmpty()) {
                    yield newerFilesOn(
                            machine.policy().newerFilesOn(), machine.policy().witnessObjection());
                }
                if (!awaited.isEmpty() && !awaited.contains(machine.self())) {
                    yield naming("no acknowledgement received from %s" + ADVICE, awaited);
                }
                if (machine.maySend() || !awaited.isEmpty()) {
                    yield new WaitReason("corosync is not delivering messages", List.of()).ofCorosync();
                }
                yield members.areAllSynced()
                        ? missing(members.all(), replicatedState.missing(members.all()))
                        : updates(machine, replicatedState.leader(), members.unsynced());
            }
            case LEAVE, VERSION_ERROR, ERROR -> new WaitReason("this node is not in the process group", List.of());
        };
    }

    private WaitReason ofCorosync() {
        return new WaitReason(text, nodeIds, true);
    }

    private static WaitReason newerFilesOn(List<Integer> nodes, String why) {
        return new WaitReason(
                nodes(nodes) + " may have newer files" + (why.isEmpty() ? "" : ", because " + why)
                        + "; start pmxcfs there (if that is impossible,"
                        + " 'quorate fs accept-stale' continues with the files of this node)",
                nodes);
    }

    private static WaitReason updates(
            ReplicationStateMachine machine, Optional<CpgProcessId> leader, List<CpgProcessId> to) {
        if (leader.filter(machine.self()::equals).isPresent()) {
            return naming("corosync is not delivering the updates that this node, the leader, sent for %s", to)
                    .ofCorosync();
        }
        return new WaitReason(
                "%s has not sent all updates for %s%s"
                        .formatted(leader.map(each -> each + ", the leader,").orElse("the leader"), joined(to), ADVICE),
                Stream.concat(leader.stream(), to.stream())
                        .map(CpgProcessId::nodeId)
                        .toList());
    }

    private static WaitReason missing(List<CpgProcessId> present, List<Integer> nodes) {
        return nodes.isEmpty()
                ? naming("the process group has too few members: %s", present)
                : new WaitReason(
                        nodes(nodes) + (nodes.size() == 1 ? " is" : " are")
                                + " not in the process group; start pmxcfs there",
                        nodes);
    }

    /** Substitutes the processes for {@code %s}. */
    private static WaitReason naming(String sentence, Collection<CpgProcessId> processes) {
        return new WaitReason(
                sentence.replace("%s", joined(processes)),
                processes.stream().map(CpgProcessId::nodeId).toList());
    }

    static String nodes(List<Integer> nodes) {
        return nodes.stream().map(Integer::toUnsignedString).collect(Collectors.joining(", node ", "node ", ""));
    }

    private static String joined(Collection<CpgProcessId> processes) {
        return processes.stream().map(CpgProcessId::toString).collect(Collectors.joining(", "));
    }
}
