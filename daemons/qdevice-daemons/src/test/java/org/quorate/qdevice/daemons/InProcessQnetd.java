package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.quorate.base.RingId;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.daemons.process.QdeviceControlSocket;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.device.QnetdAddress;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** Runs a qnetd in this process, on 127.0.0.1. */
public final class InProcessQnetd implements AutoCloseable {
    public final List<String> log = new CopyOnWriteArrayList<>();
    public final Path socket;
    public final QnetdAddress address;
    private final QdeviceEventLoop loop = new QdeviceEventLoop();
    private final QnetdDaemon daemon;
    private final QdeviceControlSocket tools;

    public InProcessQnetd(TlsMode tls, Path directory) throws IOException, InvalidSettingException {
        QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofServer();
        socket = directory.resolve("socket");
        advanced.set("nss_db_dir=" + directory + ",local_socket_file=" + socket, log::add);
        daemon = new QnetdDaemon(
                new QnetdSettings("127.0.0.1", 0, tls, true, 0, advanced), 0, loop, (_, text) -> log.add(text));
        tools = new QdeviceControlSocket(advanced, loop, (_, text) -> log.add(text), daemon);
        address = new QnetdAddress("127.0.0.1", daemon.port());
        Thread.ofPlatform().daemon().start(new FutureTask<>(loop::run));
    }

    public static byte[] init(int nodeId) {
        return TlvOptions.numbered(2)
                .with(TlvOptionType.NODE_ID, nodeId)
                .withRing(new RingId(1, 4))
                .with(TlvOptionType.HEARTBEAT, 60_000)
                .withTieBreaker(TieBreaker.LOWEST)
                .with(TlvOptionType.ALGORITHM, QnetAlgorithmType.LMS)
                .as(QnetMessageType.INIT);
    }

    @Override
    public void close() throws IOException {
        tools.close();
        daemon.close();
        loop.stop(0);
    }
}
