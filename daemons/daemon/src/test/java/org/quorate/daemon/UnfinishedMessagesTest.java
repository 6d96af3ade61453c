package org.quorate.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.StatusCode;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import org.quorate.daemon.control.CpgConnection;
import org.quorate.daemon.control.CpgListener;
import org.quorate.daemon.control.CpgMember;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.message.CpgDataMessages.PartialMulticast;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.posix.PosixException;

/**
 * Tests members that start long messages and never finish them, next to a control socket member, in a daemon with the
 * launcher's heap size.
 */
final class UnfinishedMessagesTest {
    private static final byte[] GROUP = "long".getBytes(UTF_8);
    private static final int ANNOUNCED = 64 << 20;
    private static final int CONTINUED = 2;
    private static final int AGREED = 2;

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final List<IpcClient> senders = new ArrayList<>();
    private final byte[] buffer = new byte[IpcSettings.CLIENT_BUFFER_BYTES];

    private volatile int memberCount;

    private final CpgListener listener = new CpgListener() {
        @Override
        public void onDeliver(int nodeId, int pid, byte[] bytes, int offset, int length) {
            heard.add(length + " bytes");
        }

        @Override
        public void onConfigurationChange(List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
            memberCount = members.size();
        }

        @Override
        public void onEnd(ClusterAccessException cause) {
            heard.add(cause.status() + ": " + cause.getMessage());
        }
    };

    @AfterEach
    void disconnect() {
        senders.forEach(IpcClient::close);
    }

    @Test
    void announcementsCostNothingAndTooMuchDataCostsOnlyTheReceiver(@TempDir Path directory) throws Exception {
        try (DaemonProcess daemon = start(directory);
                ControlClient access = ControlClient.connect(daemon.controlSocket(), DaemonProcess.PATIENCE);
                CpgConnection _ = access.joinGroup(GROUP, 1, listener)) {
            for (int pid = 100; pid < 110; pid++) {
                send(daemon, join(daemon, pid), ANNOUNCED, PartialMulticast.FIRST, 1);
            }
            IpcClient honest = join(daemon, 2);
            send(daemon, honest, 3, PartialMulticast.FIRST, 1);
            send(daemon, honest, 3, PartialMulticast.LAST, 2);
            daemon.await("the whole message", () -> heard.contains("3 bytes"));

            senders.subList(1, senders.size()).forEach(IpcClient::close);
            daemon.await("the others to be gone", () -> memberCount == 2);
            send(daemon, senders.getFirst(), 2 * ANNOUNCED, PartialMulticast.FIRST, 1);
            for (int i = 0; i < 70; i++) {
                send(daemon, senders.getFirst(), 2 * ANNOUNCED, CONTINUED, 1_000_000);
            }
            daemon.await("the end of the receiver", () -> heard.size() == 2);
            assertThat(heard.getLast()).startsWith("NO_RESOURCES").contains("96 MiB");
            assertThat(access.linkStatus().nodes()).hasSize(1);
        }
    }

    private static DaemonProcess start(Path directory) throws IOException {
        Path configuration = Files.writeString(directory.resolve("corosync.conf"), """
                totem {
                  version: 2
                }
                logging {
                  to_syslog: no
                }
                system {
                  sched_rr: no
                }
                nodelist {
                  node {
                    ring0_addr: 127.0.0.51
                    nodeid: 1
                    name: n1
                  }
                }
                """);
        Path sockets = Files.createDirectories(directory.resolve("ipc"));
        DaemonProcess daemon = DaemonProcess.startWithHeap(
                256, directory, configuration, "-f", "--local-name", "n1", "--client-sockets", sockets.toString());
        daemon.awaitLine("ready to provide service");
        return daemon;
    }

    private IpcClient join(DaemonProcess daemon, int pid) throws PosixException {
        IpcClient client =
                IpcClient.connect("cpg", buffer.length, daemon.file("ipc").toString());
        senders.add(client);
        call(daemon, client, new CpgMessages.Join(GROUP, pid, 0).encode());
        return client;
    }

    private void send(DaemonProcess daemon, IpcClient client, int total, int type, int bytes) {
        call(daemon, client, PartialMulticast.encode(AGREED, total, type, new byte[bytes]));
    }

    private void call(DaemonProcess daemon, IpcClient client, byte[] request) {
        daemon.await("a request to be taken", () -> {
            while (client.nextEvent(buffer, 0) > 0) {
                // A sender that does not read would be throttled.
            }
            return client.call(request, request.length, buffer) > 0
                    && IpcMessageHeader.error(buffer, 0) == StatusCode.OK.number();
        });
    }
}
