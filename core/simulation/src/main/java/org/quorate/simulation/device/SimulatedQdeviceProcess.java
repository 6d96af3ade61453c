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
import org.quorate.base.VoteTenure;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.engine.LocalClient;
import org.quorate.engine.Node;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.device.QdeviceOutputs;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.device.QdeviceStateMachine;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetNodeListEntry;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.TrackFlags;
import org.quorate.services.votequorum.VotequorumListener;
import org.quorate.services.votequorum.VotequorumNotification;
import org.quorate.services.votequorum.VotequorumService;
import org.quorate.simulation.SimulatedNode;

/**
 * One simulated corosync-qdevice process, which runs a {@link QdeviceStateMachine} next to a simulated node. It stalls while the
 * node is paused, as its IPC calls would.
 */
final class SimulatedQdeviceProcess implements QdeviceOutputs, VotequorumListener {
    private static final String NAME = "Qdevice";
    private static final long RETRY_NANOS = 100_000_000;
    private static final long HEURISTICS_NANOS = 30_000_000;

    final SimulatedEventLoop simulatedEventLoop;
    final QdeviceStateMachine qdeviceStateMachine;

    /** The number of the cpg client with which it joins the group of the QDevices. */
    final long client;

    VoteTenure tenure = VoteTenure.NONE;

    private final QdeviceSimulation all;
    private final SimulatedNode node;
    private final boolean hasTwoServers;
    private @Nullable Timer heuristics;

    /** The members of the ring that the device was last notified of, which is the ring that it polls for. */
    private List<Integer> ringMembers = List.of();

    SimulatedQdeviceProcess(QdeviceSimulation all, SimulatedNode node, long client) throws InvalidSettingException {
        this.all = all;
        this.node = node;
        this.client = client;
        simulatedEventLoop = new SimulatedEventLoop(all.cluster, node::clockNanos, node::isPaused);
        Map<String, String> map = QdeviceSimulation.mapOf(node);
        QdeviceSettings settings = QdeviceSimulation.settings(map);
        hasTwoServers = settings.servers.size() > 1;
        qdeviceStateMachine = new QdeviceStateMachine(
                settings,
                map,
                this,
                simulatedEventLoop.timers,
                RandomSource.seeded(all.cluster.random().nextLong()));
    }

    void register() {
        ask(votes -> votes.device()
                .register(
                        NAME,
                        status -> simulatedEventLoop.post(() -> {
                            if (status == StatusCode.TRY_AGAIN) {
                                later(this::register);
                            } else if (status != StatusCode.OK) {
                                log(Level.ERROR, "Can't register votequorum device. Error " + status.csName());
                                fail();
                            } else {
                                ask(service -> service.trackStart(this, 0, TrackFlags.CHANGES));
                                if (hasTwoServers) {
                                    retryUntilOk(running -> running.cpgJoin(
                                            node.clockNanos(),
                                            client,
                                            (int) -client,
                                            QdeviceStateMachine.GROUP.getBytes(UTF_8)));
                                }
                            }
                        })));
    }

    /** Lets the node notice that the process has exited. The device stays registered. */
    void disconnect() {
        ask(votes -> votes.trackStop(this));
        node.input(running -> running.cpgDisconnect(node.clockNanos(), client));
    }

    void unregister() {
        ask(votes -> votes.device().unregister(NAME));
        disconnect();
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

    private void retryUntilOk(Function<Node, StatusCode> request) {
        node.input(running -> {
            if (request.apply(running) != StatusCode.OK) {
                later(() -> retryUntilOk(request));
            }
        });
    }

    private void later(Runnable retry) {
        simulatedEventLoop.timers.create("try again", retry).start(RETRY_NANOS);
    }

    @Override
    public void onNodeList(long context, RingId ringId, int[] members) {
        simulatedEventLoop.post(() -> {
            ringMembers = IntStream.of(members).boxed().toList();
            qdeviceStateMachine.onRing(ringId, ringMembers);
        });
    }

    @Override
    public void onQuorum(long context, VotequorumNotification state) {
        simulatedEventLoop.post(() -> qdeviceStateMachine.onQuorum(
                state.quorate(),
                state.nodes().stream()
                        .map(each -> new QnetNodeListEntry(
                                each.nodeId(), 0, each.state().number()))
                        .toList()));
    }

    @Override
    public void onExpectedVotes(long context, int expectedVotes) {
        simulatedEventLoop.post(() -> qdeviceStateMachine.onExpectedVotes(expectedVotes));
    }

    @Override
    public QnetConnection connect(int server, QnetConnection.Receiver receiver) {
        return SimulatedTcpEndpoint.connect(all.server(server + 1), node.nodeId(), simulatedEventLoop, receiver);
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
    public void onTenure(VoteTenure current) {
        tenure = current;
    }

    @Override
    public void multicast(byte[] message) {
        retryUntilOk(running -> running.cpgSend(node.clockNanos(), client, message, 0, message.length));
    }

    @Override
    public void runHeuristics(Map<String, String> commands, Consumer<HeuristicsResult> result) {
        heuristics = simulatedEventLoop.timers.create("commands", () -> result.accept(all.heuristicsOf(node.nodeId())));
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
        all.apply(node.nodeId(), ProcessLifecycleAction.KILLED);
    }

    @Override
    public void log(Level level, String text) {
        if (level.isShownAt(Level.NOTICE)) {
            all.notes.accept(node.nodeId(), "device: " + text);
        }
    }
}
