package org.quorate.simulation.device;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.engine.LocalClient;
import org.quorate.engine.Node;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.device.Device;
import org.quorate.qdevice.device.DeviceHost;
import org.quorate.qdevice.device.DeviceSettings;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.NodeInfo;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.TrackFlags;
import org.quorate.services.votequorum.QuorumState;
import org.quorate.services.votequorum.VotequorumListener;
import org.quorate.services.votequorum.VotequorumService;
import org.quorate.simulation.SimulatedNode;

/**
 * One simulated corosync-qdevice process, which runs a {@link Device} next to a simulated node. It stalls while the
 * node is paused, as its IPC calls would.
 */
final class DeviceProcess implements DeviceHost, VotequorumListener {
    private static final String NAME = "Qdevice";
    private static final long RETRY_NANOS = 100_000_000;
    private static final long HEURISTICS_NANOS = 30_000_000;

    final Actor actor;
    final Device device;

    /** The number of the cpg client with which it joins the group of the QDevices. */
    final long client;

    private final QuorumDevices all;
    private final SimulatedNode node;
    private final boolean hasTwoServers;
    private @Nullable Timer heuristics;

    /** The members of the ring that the device was last notified of, which is the ring that it polls for. */
    private List<Integer> ringMembers = List.of();

    DeviceProcess(QuorumDevices all, SimulatedNode node, long client) throws UnusableSetting {
        this.all = all;
        this.node = node;
        this.client = client;
        actor = new Actor(all.cluster, node::clockNanos, node::isPaused);
        Map<String, String> map = QuorumDevices.mapOf(node);
        DeviceSettings settings = QuorumDevices.settings(map);
        hasTwoServers = settings.servers.size() > 1;
        device = new Device(
                settings,
                map,
                this,
                actor.timers,
                RandomSource.seeded(all.cluster.random().nextLong()));
    }

    void register() {
        ask(votes -> votes.device()
                .register(
                        NAME,
                        status -> actor.post(() -> {
                            if (status == StatusCode.TRY_AGAIN) {
                                later(this::register);
                            } else if (status != StatusCode.OK) {
                                log(Level.ERROR, "Can't register votequorum device. Error " + status.csName());
                                fail();
                            } else {
                                ask(service -> service.trackStart(this, 0, TrackFlags.CHANGES));
                                if (hasTwoServers) {
                                    insist(running -> running.cpgJoin(
                                            node.clockNanos(), client, (int) -client, Device.GROUP.getBytes(UTF_8)));
                                }
                            }
                        })));
    }

    /** Lets the node notice that the process has exited. The device stays registered. */
    void disconnect() {
        ask(votes -> votes.trackStop(this));
        node.input(running -> running.cpgDisconnect(node.clockNanos(), client));
    }

    private void ask(Consumer<VotequorumService> request) {
        node.input(running -> running.clientRequest(
                node.clockNanos(),
                new LocalClient(ServiceId.VOTEQUORUM, 1),
                0,
                new byte[0],
                0,
                0,
                () -> request.accept(running.services().votequorum())));
    }

    private void insist(Function<Node, StatusCode> request) {
        node.input(running -> {
            if (request.apply(running) != StatusCode.OK) {
                later(() -> insist(request));
            }
        });
    }

    private void later(Runnable retry) {
        actor.timers.create("try again", retry).start(RETRY_NANOS);
    }

    @Override
    public void onNodeList(long context, RingId ringId, int[] members) {
        actor.post(() -> {
            ringMembers = IntStream.of(members).boxed().toList();
            device.onRing(ringId, ringMembers);
        });
    }

    @Override
    public void onQuorum(long context, QuorumState state) {
        actor.post(() -> device.onQuorum(
                state.quorate(),
                state.nodes().stream()
                        .map(each -> new NodeInfo(each.nodeId(), 0, each.state().number()))
                        .toList()));
    }

    @Override
    public void onExpectedVotes(long context, int expectedVotes) {
        actor.post(() -> device.onExpectedVotes(expectedVotes));
    }

    @Override
    public Connection connect(int server, Connection.Receiver receiver) {
        return StreamEnd.connect(all.server(server + 1), node.nodeId(), actor, receiver);
    }

    @Override
    public void poll(boolean castsVote, RingId ring) {
        ask(votes -> {
            if (votes.device().poll(NAME, castsVote, ring) == StatusCode.OK && castsVote) {
                all.exclusiveVote.onCast(node, ring, ringMembers);
            }
        });
    }

    @Override
    public void multicast(byte[] message) {
        insist(running -> running.cpgSend(node.clockNanos(), client, message, 0, message.length));
    }

    @Override
    public void runHeuristics(Map<String, String> commands, Consumer<Heuristics> result) {
        heuristics = actor.timers.create("commands", () -> result.accept(all.heuristicsOf(node.nodeId())));
        heuristics.start(HEURISTICS_NANOS);
    }

    @Override
    public void abandonHeuristics() {
        if (heuristics != null) {
            heuristics.cancel();
        }
    }

    @Override
    public void fail() {
        all.undergo(node.nodeId(), ProcessFate.KILLED);
    }

    @Override
    public void log(Level level, String text) {
        if (level.isShownAt(Level.NOTICE)) {
            all.notes.accept(node.nodeId(), "device: " + text);
        }
    }
}
