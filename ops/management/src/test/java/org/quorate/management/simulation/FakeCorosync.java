package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Log;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Member;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.host.StandardPaths;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.services.cmap.CmapService;
import org.quorate.services.framework.ServiceCounters;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceHeader;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.services.votequorum.VotequorumService;

/**
 * A running corosync. Its configuration, reloads and votequorum are the real ones. A queue takes the place of totem, and memberships change
 * without delay.
 */
final class FakeCorosync {
    private static final String DEVICE = "Qdevice";
    private static final Map<List<String>, ReloadResult> RELOADS = new ConcurrentHashMap<>();

    private record Message(int sender, byte[] bytes) {}

    final FakeNode node;
    final int id;
    final VotequorumService votequorum;
    AuthkeyChecker.Keys keys;
    List<FakeCorosync> ring = List.of();

    /** All that the start and the reloads have read. It determines the result of the next reload, so that result can be cached. */
    private final List<String> history = new ArrayList<>();

    private final Cmap cmap = new Cmap();
    private final CmapService cmapService;
    private final Deque<Message> outbox = new ArrayDeque<>();
    private RunningConfiguration configuration;
    private @Nullable PacketProtection protection;
    private boolean hasMetOthers;
    private boolean isDeviceRegistered;

    FakeCorosync(FakeNode node, ConfigurationResult.Accepted accepted) {
        this.node = node;
        configuration = accepted.configuration();
        id = configuration.cluster().localNodeId();
        keys = AuthkeyChecker.keysOnDisk(node);
        remember();
        accepted.map().withPrefix("").forEach(cmap::set);
        FakeVotequorumHost host = new FakeVotequorumHost(message -> outbox.add(new Message(id, message)));
        ServiceMessageSender channel = new ServiceMessageSender(host, new ServiceCounters(cmap));
        cmapService = new CmapService(id, cmap, Log.NONE, channel, host);
        cmapService.start();
        votequorum = new VotequorumService(
                id,
                cmap,
                cmapService,
                host,
                Log.NONE,
                channel,
                host,
                false,
                (_, isQuorate, _) -> node.cluster.checker.onDecision(node, isQuorate));
        assertThat(votequorum.start()).isNull();
    }

    ClusterConfiguration cluster() {
        return configuration.cluster();
    }

    PacketProtection protection() {
        if (protection == null) {
            protection = PacketProtection.ENCRYPTING.create(cluster().knet().crypto(), node.cluster.random);
        }
        return protection;
    }

    long version() {
        return Objects.requireNonNull(cmap.get("totem.config_version")).asLong();
    }

    Optional<Long> number(String key) {
        return Optional.ofNullable(cmap.get(key)).map(CmapValue::asLong);
    }

    VotequorumInfo info(int nodeId) {
        return Objects.requireNonNull(votequorum.getInfo(nodeId));
    }

    /** Returns the links on which both accept the key of the other and have the same two addresses, and the machines really have those. */
    List<Integer> linksTo(FakeCorosync other) {
        List<Integer> links = new ArrayList<>();
        for (var link : cluster().knet().links()) {
            if (keys.accepts(other.keys)
                    && other.keys.accepts(keys)
                    && hasRightAddress(other, link.link())
                    && other.hasRightAddress(this, link.link())) {
                links.add(link.link());
            }
        }
        return links;
    }

    private boolean hasRightAddress(FakeCorosync other, int link) {
        Optional<IpAddress> own = other.cluster().localMember().address(link).filter(other.node.addresses::contains);
        for (Member member : cluster().members()) {
            if (member.nodeId() == other.id) {
                return own.isPresent() && member.address(link).equals(own);
            }
        }
        return false;
    }

    /** A node exits if its first ring with others has a higher {@code config_version} (spec 50 §22.6). */
    boolean isTooOldFor(List<FakeCorosync> members) {
        return !hasMetOthers && members.stream().anyMatch(member -> member.version() > version());
    }

    /** Installs a new ring, and exchanges the configuration versions and the votes in it. */
    static void install(List<FakeCorosync> ring, RingId ringId) {
        int[] ids = ring.stream().mapToInt(member -> member.id).sorted().toArray();
        for (FakeCorosync member : ring) {
            int[] transitional = ring.stream()
                    .filter(other -> other == member || member.ring.contains(other))
                    .mapToInt(other -> other.id)
                    .sorted()
                    .toArray();
            member.ring = ring;
            member.hasMetOthers |= ring.size() > 1;
            member.outbox.clear();
            member.votequorum.syncInit(transitional, ids, ringId);
        }
        ring.forEach(member -> member.cmapService.syncProcess());
        ring.getFirst().deliver();
        ring.forEach(member -> member.votequorum.syncProcess());
        ring.getFirst().deliver();
        ring.forEach(member -> member.votequorum.syncActivate());
        ring.getFirst().deliver();
    }

    /** Passes the token around until no member has a message left. This node has it first. */
    void deliver() {
        int first = ring.indexOf(this);
        while (ring.stream().anyMatch(member -> !member.outbox.isEmpty())) {
            for (int turn = 0; turn < ring.size(); turn++) {
                Deque<Message> waiting = ring.get((first + turn) % ring.size()).outbox;
                for (int count = waiting.size(); count > 0; count--) {
                    Message message = waiting.remove();
                    ring.forEach(member -> member.receive(message));
                }
            }
        }
    }

    private void receive(Message message) {
        int header = ServiceHeader.id(ServiceHeader.OWN, message.bytes, 0);
        ServiceEngine engine = header >> 16 == ServiceId.CMAP.number() ? cmapService : votequorum;
        engine.onMessage(header & 0xffff, message.sender, ServiceHeader.OWN, message.bytes, 0, message.bytes.length);
    }

    void reloadRingIfBehind() {
        if (node.corosync == this
                && ring.stream()
                        .anyMatch(member ->
                                member.version() < member.node.confOnDisk().version())) {
            ring.forEach(FakeCorosync::reload);
            deliver();
            node.cluster.formRings();
        }
    }

    private void reload() {
        remember();
        ConfigurationReload.begin(cmap);
        ReloadResult result = RELOADS.computeIfAbsent(
                List.copyOf(history),
                _ -> ConfigurationReload.prepare(
                        StandardPaths.COROSYNC_CONF.toString(), node.environment, cmap, configuration));
        if (result instanceof ReloadResult.Ready ready) {
            ready.apply(cmap);
            configuration = ready.configuration();
            keys = AuthkeyChecker.keysOnDisk(node);
            protection = null;
        }
        ConfigurationReload.finish(cmap, result.status());
    }

    private void remember() {
        history.addAll(List.of(
                node.label,
                node.hostName,
                AuthkeyChecker.keysOnDisk(node).toString(),
                node.files.content(StandardPaths.COROSYNC_CONF)));
    }

    boolean hasSecondaryKey() {
        return node.supportsSecondaryKey && cmap.get("runtime.config.totem.secondary_keyfile") != null;
    }

    boolean hasDeviceConfigured() {
        return cmap.get("quorum.device.model") != null;
    }

    /** Does what corosync-qdevice does: it registers, polls with the answer of qnetd, and unregisters when it stops. */
    void updateDevice(boolean isRunning, boolean castsVote) {
        if (isRunning && !isDeviceRegistered) {
            votequorum.device().register(DEVICE, status -> isDeviceRegistered = status == StatusCode.OK);
            deliver();
        }
        if (isDeviceRegistered) {
            StatusCode _ = isRunning
                    ? votequorum
                            .device()
                            .poll(DEVICE, castsVote, votequorum.device().lastSyncRingId())
                    : votequorum.device().unregister(DEVICE);
            isDeviceRegistered = isRunning;
            deliver();
        }
    }
}
