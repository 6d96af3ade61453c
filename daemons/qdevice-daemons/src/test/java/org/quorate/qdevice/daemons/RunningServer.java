package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.quorate.base.RingId;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.daemons.process.Loop;
import org.quorate.qdevice.daemons.process.ToolSocket;
import org.quorate.qdevice.device.ServerAddress;
import org.quorate.qdevice.server.ServerSettings;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;

/** Runs a qnetd in this process, on 127.0.0.1. */
public final class RunningServer implements AutoCloseable {
    public final List<String> log = new CopyOnWriteArrayList<>();
    public final Path socket;
    public final ServerAddress address;
    private final Loop loop = new Loop();
    private final ServerDaemon daemon;
    private final ToolSocket tools;

    public RunningServer(TlsMode tls, Path directory) throws IOException, UnusableSetting {
        AdvancedSettings advanced = AdvancedSettings.ofServer();
        socket = directory.resolve("socket");
        advanced.set("nss_db_dir=" + directory + ",local_socket_file=" + socket, log::add);
        daemon = new ServerDaemon(
                new ServerSettings("127.0.0.1", 0, tls, true, 0, advanced), 0, loop, (_, text) -> log.add(text));
        tools = new ToolSocket(advanced, loop, (_, text) -> log.add(text), daemon);
        address = new ServerAddress("127.0.0.1", daemon.port());
        Thread.ofPlatform().daemon().start(new FutureTask<>(loop::run));
    }

    public static byte[] init(int nodeId) {
        return Options.numbered(2)
                .with(Option.NODE_ID, nodeId)
                .withRing(new RingId(1, 4))
                .with(Option.HEARTBEAT, 60_000)
                .withTieBreaker(TieBreaker.LOWEST)
                .with(Option.ALGORITHM, Algorithm.LMS)
                .as(MessageKind.INIT);
    }

    @Override
    public void close() throws IOException {
        tools.close();
        daemon.close();
        loop.stop(0);
    }
}
