package org.quorate.clusterfs.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.clusterfs.message.ClusterLogBuffer;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Result;

/** Imitates a node's status in its group, as far as the recordings show it (spec 60 §5.1). */
final class ScriptedStatus implements ReplicatedState {
    private final PmxcfsTraceReplayer replay;
    private final String address;
    final Map<String, byte[]> keys = new LinkedHashMap<>();

    ScriptedStatus(PmxcfsTraceReplayer replay, String address) {
        this.replay = replay;
        this.address = address;
    }

    @Override
    public byte[] state() {
        return replay.nextOwnState();
    }

    @Override
    public Optional<Set<CpgProcessId>> processStates(List<MemberSyncState> states, GroupContext group) {
        for (MemberSyncState state : states) {
            ClusterLogBuffer.decode(state.body()).orThrow();
        }
        keys.forEach((key, value) -> send(key, value, group));
        return Optional.of(states.stream().map(MemberSyncState::member).collect(Collectors.toSet()));
    }

    private static void send(String key, byte[] value, GroupContext group) {
        group.send(KvStoreUpdate.SUBTYPE, new KvStoreUpdate(key, value).encode());
    }

    @Override
    public boolean processUpdate(byte[] body) {
        return false;
    }

    @Override
    public DeliveryOutcome.Next commitUpdates(GroupContext group) {
        return DeliveryOutcome.Next.REJOIN;
    }

    @Override
    public void dropExchange() {}

    @Override
    public DeliveryOutcome deliver(CpgProcessId sender, PmxcfsMessage.Normal message, GroupContext group) {
        return DeliveryOutcome.done(Result.OK);
    }

    @Override
    public Checksum checksum() {
        throw new AssertionError("the status is not verified");
    }

    @Override
    public void synced(GroupContext group) {
        send("nodeip", (address + "\0").getBytes(UTF_8), group);
    }

    @Override
    public void membersChanged(List<CpgProcessId> members, GroupContext group) {}
}
