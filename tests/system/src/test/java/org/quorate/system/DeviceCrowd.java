package org.quorate.system;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.daemons.certificates.NssDatabase;
import org.quorate.qdevice.daemons.certificates.QnetSocketIo;
import org.quorate.qdevice.daemons.certificates.QnetTlsContext;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.daemons.process.QnetTcpConnection;
import org.quorate.qdevice.device.QdeviceOutputs;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.device.QdeviceStateMachine;
import org.quorate.qdevice.wire.HeuristicsResult;

/**
 * A load generator that acts as the QDevices of 1000 three-node clusters, without corosync. It prints a line whenever
 * all have the vote.
 */
final class DeviceCrowd implements QdeviceOutputs {
    static final int CLUSTERS = 1000;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    /** Real QDevices have their own CPUs. With all handshakes at once, this process would finish none within the timeout. */
    private static final Semaphore HANDSHAKES = new Semaphore(64);

    private final QdeviceEventLoop loop;
    private final QdeviceSettings settings;
    private final QnetTlsContext tls;
    private final Set<DeviceCrowd> voting;

    private DeviceCrowd(QdeviceEventLoop loop, QdeviceSettings settings, QnetTlsContext tls, Set<DeviceCrowd> voting) {
        this.loop = loop;
        this.settings = settings;
        this.tls = tls;
        this.voting = voting;
    }

    /** Takes the path of an NSS database whose certificate {@code crowd} has the names of all clusters. */
    public static void main(String[] arguments) throws Exception {
        QdeviceEventLoop loop = new QdeviceEventLoop();
        QnetTlsContext tls = new NssDatabase(Path.of(arguments[0])).open("crowd", false);
        QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofDevice();
        Set<DeviceCrowd> voting = new HashSet<>();
        RandomSource random = RandomSource.seeded(1);
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            for (int node : NODES) {
                Map<String, String> map = new HashMap<>(Map.of(
                        "quorum.device.model",
                        "net",
                        "quorum.device.votes",
                        "1",
                        "quorum.device.net.host",
                        QnetdTestProcess.ADDRESS,
                        "totem.cluster_name",
                        "c" + cluster,
                        "runtime.votequorum.this_node_id",
                        Integer.toString(node)));
                NODES.forEach(id -> map.put("nodelist.node." + id + ".ring0_addr", "0.0.0." + id));
                QdeviceSettings settings = new QdeviceSettings(map, advanced);
                QdeviceStateMachine machine = new QdeviceStateMachine(
                        settings, map, new DeviceCrowd(loop, settings, tls, voting), loop.timers, random);
                loop.execute(() -> machine.onRing(new RingId(1, 4), NODES));
            }
        }
        System.exit(loop.run());
    }

    @Override
    public QnetConnection connect(int server, QnetConnection.Receiver receiver) {
        QnetTcpConnection connection = new QnetTcpConnection(loop, this::secure, 32768);
        connection.start(() -> QnetSocketIo.connect(settings.servers.getFirst(), 0, settings.connectMillis), receiver);
        return connection;
    }

    private SSLSocket secure(Socket plain) throws IOException {
        if (!HANDSHAKES.tryAcquire()) {
            throw new IOException("the load generator is busy");
        }
        try {
            return tls.asClient(plain, "Qnetd Server");
        } finally {
            HANDSHAKES.release();
        }
    }

    @Override
    public void poll(boolean castsVote, RingId ring) {
        if ((castsVote ? voting.add(this) : voting.remove(this)) && voting.size() == CLUSTERS * NODES.size()) {
            System.out.println("all");
        }
    }

    @Override
    public void multicast(byte[] message) {
        throw new UnsupportedOperationException("they have one server");
    }

    @Override
    public void runHeuristics(Map<String, String> commands, Consumer<HeuristicsResult> result) {
        throw new UnsupportedOperationException("they have none");
    }

    @Override
    public void abandonHeuristics() {}

    @Override
    public void fail() {
        loop.stop(1);
    }

    @Override
    public void log(Level level, String text) {}
}
