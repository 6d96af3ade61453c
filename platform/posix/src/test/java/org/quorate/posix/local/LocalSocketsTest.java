package org.quorate.posix.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.log.Level;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.libc.NativeSocketLayouts;

class LocalSocketsTest {
    @TempDir
    Path directory;

    @Test
    void aClientConnectsTalksAndLeaves() throws Exception {
        UnixAddress address = UnixAddress.ofPaddedAbstract(
                "quorate-test-" + ProcessHandle.current().pid());
        try (UnixListener listener = UnixListener.listen(address, 8, true)) {
            assertThat(listener.accept()).isNull();
            try (UnixSocket client = UnixSocket.connect(address);
                    UnixSocket server = Objects.requireNonNull(listener.accept())) {
                byte[] buffer = new byte[16];
                assertThat(server.read(buffer, 0, 16)).isEqualTo(-Errno.EAGAIN);
                assertThat(client.write("..hello".getBytes(UTF_8), 2, 5)).isEqualTo(5);
                assertThat(server.read(buffer, 3, 13)).isEqualTo(5);
                assertThat(new String(buffer, 3, 5, UTF_8)).isEqualTo("hello");

                PeerCredentials peer = server.peerCredentials();
                assertThat(peer.pid()).isEqualTo((int) ProcessHandle.current().pid());
                assertThat(peer.uid()).isEqualTo(client.peerCredentials().uid());

                client.shutdown();
                assertThat(server.read(buffer, 0, 16)).isZero();
                assertThat(server.write(buffer, 0, 1)).isEqualTo(-Errno.EPIPE);
            }
        }
    }

    @Test
    void zerosAreWrittenAndBytesSkippedUpToAPage() throws Exception {
        UnixAddress address = UnixAddress.ofPath(directory.resolve("socket").toString());
        try (UnixListener listener = UnixListener.listen(address, 1, false);
                UnixSocket client = UnixSocket.connect(address);
                UnixSocket server = Objects.requireNonNull(listener.accept())) {
            assertThat(server.skip(1)).isEqualTo(-Errno.EAGAIN);
            assertThat(client.write(new byte[] {7, 7}, 0, 2)).isEqualTo(2);
            assertThat(client.writeZeros(Integer.MAX_VALUE)).isEqualTo(4096);
            assertThat(server.skip(Integer.MAX_VALUE)).isEqualTo(4096);

            // What was skipped must not reach another peer.
            assertThat(client.writeZeros(1)).isEqualTo(1);
            byte[] rest = {1, 1, 1, 1};
            assertThat(server.read(rest, 0, 4)).isEqualTo(3);
            assertThat(rest).containsExactly(0, 0, 0, 1);

            client.shutdown();
            assertThat(server.skip(1)).isZero();
            assertThat(server.writeZeros(1)).isEqualTo(-Errno.EPIPE);
        }
    }

    @Test
    void theLengthOfAnAbstractNameIsPartOfIt() throws Exception {
        String name = "quorate-length-" + ProcessHandle.current().pid();
        try (UnixListener listener = UnixListener.listen(UnixAddress.ofPaddedAbstract(name), 1, false)) {
            assertThat(listener.fd()).isPositive();
            assertThatThrownBy(() -> UnixSocket.connect(UnixAddress.ofAbstract(name)))
                    .isInstanceOfSatisfying(
                            PosixException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ECONNREFUSED));
        }
    }

    @Test
    void aSocketFileServesAnyClient() throws Exception {
        Path file = directory.resolve("socket");
        try (UnixListener listener = UnixListener.listen(UnixAddress.ofPath(file.toString()), 1, false);
                SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            assertThat(client.connect(UnixDomainSocketAddress.of(file))).isTrue();
            UnixSocket server = Objects.requireNonNull(listener.accept());
            server.close();
        }
    }

    /** Returns a bound datagram socket like those of systemd and the syslog daemon. */
    private static int receiver(UnixAddress address) throws PosixException {
        int fd = DescriptorSyscalls.socket(UnixSocket.AF_UNIX, NativeSocketLayouts.SOCK_DGRAM, 0);
        try (java.lang.foreign.Arena arena = java.lang.foreign.Arena.ofConfined()) {
            assertThat(DescriptorSyscalls.bind(fd, address.sockaddr(arena), address.sockaddrLength()))
                    .isZero();
        }
        return fd;
    }

    private static String receive(int fd) throws PosixException {
        try (UnixSocket socket = new UnixSocket(fd);
                Epoll epoll = new Epoll(1)) {
            epoll.add(fd, Epoll.IN, 0);
            assertThat(epoll.await(2_000_000_000L)).isOne();
            byte[] buffer = new byte[500];
            return new String(buffer, 0, socket.read(buffer, 0, 500), UTF_8);
        }
    }

    @Test
    void systemdIsToldThroughEitherKindOfSocket() throws Exception {
        String path = directory.resolve("notify").toString();
        int file = receiver(UnixAddress.ofPath(path));
        SystemdNotify.to(path).ready();
        assertThat(receive(file)).isEqualTo("READY=1");

        String name = "quorate-notify-" + ProcessHandle.current().pid();
        int abstractName = receiver(UnixAddress.ofAbstract(name));
        SystemdNotify.to("@" + name).stopping();
        assertThat(receive(abstractName)).isEqualTo("STOPPING=1");

        assertThat(SystemdNotify.to(null).isListening()).isFalse();
        SystemdNotify.to(null).ready();
    }

    @Test
    void aSyslogLineHasTheOriginalsBytes() throws Exception {
        String path = directory.resolve("log").toString();
        LocalDateTime time = LocalDateTime.of(2026, 11, 22, 7, 50, 37);
        int log = receiver(UnixAddress.ofPath(path));
        long pid = ProcessHandle.current().pid();
        try (Syslog syslog = new Syslog("corosync", path)) {
            syslog.send(Syslog.DAEMON, Level.NOTICE, time, "  [MAIN  ] text");
            assertThat(receive(log)).isEqualTo("<29>Nov 22 07:50:37 corosync[" + pid + "]:   [MAIN  ] text");
            assertThat(syslog.lostLines()).isZero();
            syslog.send(Syslog.DAEMON, Level.NOTICE, time, "nobody listens any more");
            assertThat(syslog.lostLines()).isOne();
        }
        assertThat(Syslog.format(16, Level.TRACE, time.withDayOfMonth(2), "x[1]: ", "y"))
                .isEqualTo("<135>Nov  2 07:50:37 x[1]: y");
    }
}
