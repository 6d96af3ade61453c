package org.quorate.ipc.libqb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/** Tests Quorate's server with Quorate's client, over both transports. */
class IpcClientServerTest {
    /** The number of repetitions, enough for a race between two threads to show in some of them. */
    private static final int ROUNDS = 300;

    private static final int BUFFER = 64 * 1024;

    @TempDir
    Path directory;

    private final EchoService service = new EchoService();

    private IpcSettings settings(IpcTransportKind kind) {
        return TestIpcServer.settings("quorate-test-", kind, directory);
    }

    private static IpcClient connect(IpcSettings settings) throws PosixException {
        return IpcClient.connect(settings.service(), BUFFER, null);
    }

    static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
            LockSupport.parkNanos(100_000);
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void answersEveryRequestAndWrapsAroundTheRing(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            byte[] response = new byte[BUFFER];
            for (int i = 0; i < 500; i++) {
                byte[] request = EchoService.message(1, 16 + i * 37 % 9000, i);
                int length = client.call(request, request.length, response);
                assertThat(length).isEqualTo(request.length);
                assertThat(Arrays.copyOf(response, length)).isEqualTo(request);
            }
            assertThat(service.lastPeer.pid())
                    .isEqualTo((int) ProcessHandle.current().pid());
            assertThat(client.server()).isEqualTo(service.lastPeer);
            assertThat(server.lines()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void aCallThatIsNotAnsweredInTimeIsTheLast(IpcTransportKind kind) throws Exception {
        try (TestIpcServer _ = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            byte[] response = new byte[BUFFER];
            assertThat(client.call(EchoService.message(EchoService.SILENT, 16, 0), 16, response, 1_000_000))
                    .isEqualTo(-Errno.ETIMEDOUT);
            assertThat(client.call(EchoService.message(1, 16, 0), 16, response)).isEqualTo(-Errno.ENOTCONN);
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void eventsKeepTheirOrderWhenTheRingIsFullAndTheClientReadsLate(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            int events = 120; // This is twice what the ring holds.
            for (int i = 0; i < events; i++) {
                byte[] request = EchoService.message(EchoService.EVENT, 1200, i);
                while (client.send(request, request.length, IpcClient.ORDINARY) == -Errno.EAGAIN) {
                    LockSupport.parkNanos(50_000);
                }
            }
            byte[] event = new byte[BUFFER];
            for (int i = 0; i < events; i++) {
                int length = client.nextEvent(event, 60_000);
                assertThat(Arrays.copyOf(event, Math.max(0, length)))
                        .isEqualTo(EchoService.message(EchoService.EVENT, 1200, i));
            }
            assertThat(client.nextEvent(event, 0)).isEqualTo(-Errno.EAGAIN);
            assertThat(server.lines()).allMatch(line -> line.startsWith("Q empty"));
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void whatARequestCausesIsThereBeforeItsAnswer(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            byte[] request = EchoService.message(EchoService.EVENT_AND_ANSWER, 64, 1);
            byte[] buffer = new byte[BUFFER];
            for (int i = 0; i < 300; i++) {
                assertThat(client.call(request, request.length, buffer)).isEqualTo(64);
                assertThat(client.nextEvent(buffer, 0)).isEqualTo(64);
            }
            assertThat(server.lines()).isEmpty();
        }
    }

    /** Sends requests that are echoed as events until the server has read that many bytes or closes a connection. */
    private void fill(IpcClient client, int bytes) {
        byte[] request = EchoService.message(EchoService.EVENT, 8000, 1);
        for (int sent = 0; sent < bytes; sent += request.length) {
            await(() -> client.send(request, request.length, IpcClient.ORDINARY) == 0 || service.disconnects.get() > 0);
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void clientThatIsBehindWithItsEventsCannotMulticastUntilItHasReadAndLosesNothing(IpcTransportKind kind)
            throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            int sent = 0;
            int read = 0;
            byte[] event = new byte[BUFFER];
            server.stopClock();
            for (int round = 0; round < 5; round++) {
                while ((sent - read) * 8000L < TestIpcServer.LIMITS.holdBackBytes()) {
                    byte[] request = EchoService.message(EchoService.EVENT, 8000, sent);
                    await(() -> client.send(request, request.length, IpcClient.MULTICAST) == 0);
                    sent++;
                }
                // The server runs one iteration before each attempt, so only flow control can end this loop.
                for (int refusals = 0; refusals < 20; ) {
                    server.advance(0);
                    byte[] request = EchoService.message(EchoService.EVENT, 8000, sent);
                    boolean isSent = client.send(request, request.length, IpcClient.MULTICAST) == 0;
                    sent += isSent ? 1 : 0;
                    refusals = isSent ? 0 : refusals + 1;
                }
                assertThat((sent - read) * 8000L)
                        .as("bytes on the way")
                        .isBetween(
                                TestIpcServer.LIMITS.holdBackBytes(),
                                TestIpcServer.LIMITS.maxSilentBytes() + 2 * BUFFER);
                for (; read < sent; read++) {
                    int length = client.nextEvent(event, 60_000);
                    assertThat(Arrays.copyOf(event, Math.max(0, length)))
                            .isEqualTo(EchoService.message(EchoService.EVENT, 8000, read));
                }
            }
            assertThat(service.disconnects).hasValue(0);
            server.onLoop(ipc -> assertThat(ipc.eventMemory().usedBytes()).isZero());
            assertThat(server.lines()).isNotEmpty().allMatch(line -> line.startsWith("Q empty"));
        }
    }

    private static long lag(TestIpcServer server, long laterNanos) {
        long[] lag = new long[1];
        server.onLoop(ipc -> ipc.reportLag(server.nowNanos() + laterNanos, (waitingBytes, silentNanos) -> {
            assertThat(silentNanos).isEqualTo(laterNanos);
            lag[0] += waitingBytes;
        }));
        return lag[0];
    }

    @Test
    void whoHasEventsWaitingIsNamedUnlessItCannotRead() throws Exception {
        IpcSettings settings = settings(IpcTransportKind.SHM);
        try (TestIpcServer server = new TestIpcServer(settings, service);
                IpcClient client = connect(settings)) {
            server.stopClock();
            assertThat(lag(server, 0)).isZero();
            fill(client, 3 * BUFFER);
            await(() -> lag(server, 0) > BUFFER / 2);
            assertThat(lag(server, IpcEventQueueLimits.READING_NANOS)).isPositive();
            server.onLoop(ipc -> ipc.forEachConnection(connection -> connection.insideMessage(true)));
            assertThat(lag(server, 0)).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void clientThatReadsNoEventsIsDisconnectedAfterSomeTimeAndOthersGoOn(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient lazy = connect(settings(kind));
                IpcClient other = connect(settings(kind))) {
            fill(lazy, (int) TestIpcServer.LIMITS.maxSilentBytes() + 8 * BUFFER);
            await(() -> service.disconnects.get() == 1);
            assertThat(server.lines()).singleElement().asString().contains("it has read none of its events for ");
            byte[] response = new byte[BUFFER];
            assertThat(other.call(EchoService.message(1, 20, 1), 20, response)).isEqualTo(20);
            server.onLoop(ipc -> assertThat(ipc.eventMemory().usedBytes()).isZero());
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void clientWithFewEventsWaitingMayStaySilentAndOneWithManyMayReadSlowly(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient silent = connect(settings(kind));
                IpcClient slow = connect(settings(kind))) {
            server.stopClock();
            fill(silent, 2 * BUFFER);
            fill(slow, (int) TestIpcServer.LIMITS.maxSilentBytes() + 6 * BUFFER);
            byte[] event = new byte[BUFFER];
            for (int quarter = 0; quarter < 12; quarter++) {
                assertThat(slow.nextEvent(event, 60_000)).isEqualTo(8000);
                server.advance(TestIpcServer.LIMITS.patienceNanos() / 4);
            }
            assertThat(service.disconnects).hasValue(0);
            assertThat(server.lines()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void whoeverOccupiesTheMostMemoryIsDisconnectedWhenItRunsOut(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient greedy = connect(settings(kind));
                IpcClient modest = connect(settings(kind))) {
            server.stopClock();
            fill(modest, 2 * BUFFER);
            byte[] request = EchoService.message(EchoService.EVENT, 60_000, 1);
            await(() -> {
                int _ = greedy.send(request, request.length, IpcClient.ORDINARY);
                return service.disconnects.get() > 0;
            });
            assertThat(server.lines()).singleElement().asString().contains("too much memory is occupied by events");
            assertThat(modest.nextEvent(new byte[BUFFER], 0)).isEqualTo(8000);
            assertThat(service.disconnects).hasValue(1);
        }
    }

    private static boolean isHeldBack(IpcClient client, byte[] message, AtomicInteger sent) {
        int result = client.send(message, 32, IpcClient.MULTICAST);
        sent.addAndGet(result == 0 ? 1 : 0);
        return result == -Errno.EAGAIN;
    }

    private void setRate(TestIpcServer server, RequestRate rate) throws Exception {
        service.rate = rate;
        server.onLoop(IpcServer::updateRate);
    }

    /**
     * The ring started to synchronize while the request was waiting. A multicast read now could not be refused and
     * would be lost.
     */
    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void requestWaitsWhenTheServiceStoppedBeforeItsClientsCouldKnow(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            server.stopClock();
            byte[] silent = EchoService.message(EchoService.SILENT, 32, 0);
            for (int round = 0; round < ROUNDS; round++) {
                int before = service.requests.get();
                AtomicInteger sent = new AtomicInteger(1);
                // As in a daemon, the rate does not change between the server's check and its reading of a request.
                server.onLoop(_ -> service.rate = RequestRate.OFF_MULTICAST);
                assertThat(client.send(silent, 32, IpcClient.MULTICAST)).isZero();
                await(() -> isHeldBack(client, silent, sent));
                assertThat(service.requests)
                        .as("nothing is processed meanwhile")
                        .hasValue(before);
                setRate(server, RequestRate.FAST);
                await(() -> service.requests.get() == before + sent.get());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void flowControlHoldsBackMulticastsOnlyOrEverything(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service);
                IpcClient client = connect(settings(kind))) {
            server.stopClock();
            byte[] silent = EchoService.message(EchoService.SILENT, 32, 0);
            setRate(server, RequestRate.OFF_MULTICAST);
            assertThat(client.send(silent, 32, IpcClient.MULTICAST)).isEqualTo(-Errno.EAGAIN);
            assertThat(client.send(silent, 32, IpcClient.ORDINARY)).isZero();
            setRate(server, RequestRate.OFF);
            assertThat(client.send(silent, 32, IpcClient.ORDINARY)).isEqualTo(-Errno.EAGAIN);
            assertThat(service.requests).as("nothing is processed meanwhile").hasValue(0);
            setRate(server, RequestRate.SLOW);
            assertThat(client.send(silent, 32, IpcClient.MULTICAST)).isZero();
            await(() -> service.requests.get() == 2);
        }
    }

    /** The socket transport cannot peek, so there all requests wait. */
    @Test
    void whatNeedsNoRingIsAnsweredWhileOtherRequestsWait() throws Exception {
        IpcSettings settings = settings(IpcTransportKind.SHM);
        try (TestIpcServer server = new TestIpcServer(settings, service);
                IpcClient sender = connect(settings);
                IpcClient tool = connect(settings)) {
            server.stopClock();
            byte[] silent = EchoService.message(EchoService.SILENT, 32, 0);
            byte[] urgent = EchoService.message(EchoService.URGENT, 32, 1);
            byte[] answer = new byte[BUFFER];
            for (int round = 0; round < ROUNDS; round++) {
                int before = service.requests.get();
                setRate(server, RequestRate.OFF_MULTICAST);
                assertThat(sender.send(silent, 32, IpcClient.ORDINARY)).isZero();
                assertThat(sender.send(urgent, 32, IpcClient.ORDINARY)).isZero();
                assertThat(tool.call(urgent, 32, answer)).isEqualTo(32);
                assertThat(tool.call(urgent, 32, answer)).isEqualTo(32);
                assertThat(service.requests)
                        .as("a client's requests keep their order")
                        .hasValue(before + 2);
                setRate(server, RequestRate.FAST);
                await(() -> service.requests.get() == before + 4);
            }
            assertThat(server.lines()).isEmpty();
        }
    }

    @Test
    void whatCanBeRefusedDoesNotWaitForEver() throws Exception {
        IpcSettings settings = settings(IpcTransportKind.SHM);
        try (TestIpcServer server = new TestIpcServer(settings, service);
                IpcClient sender = connect(settings);
                IpcClient tool = connect(settings)) {
            byte[] silent = EchoService.message(EchoService.SILENT, 32, 0);
            byte[] refused = EchoService.message(EchoService.REFUSED_IN_THE_END, 32, 1);
            setRate(server, RequestRate.OFF_MULTICAST);
            assertThat(sender.send(silent, 32, IpcClient.ORDINARY)).isZero();
            for (int i = 0; i < 2; i++) {
                long begin = System.nanoTime();
                assertThat(tool.call(refused, 32, new byte[BUFFER])).isEqualTo(32);
                assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(IpcServer.PATIENCE_NANOS);
            }
            assertThat(service.requests).as("the multicast waits").hasValue(2);
            setRate(server, RequestRate.FAST);
            await(() -> service.requests.get() == 3);
            assertThat(server.lines()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void refusalTellsTheErrorAndLeavesNothing(IpcTransportKind kind) throws Exception {
        service.verdict = -Errno.EACCES;
        try (TestIpcServer server = new TestIpcServer(settings(kind), service)) {
            assertThatThrownBy(() -> connect(settings(kind)))
                    .isInstanceOfSatisfying(
                            PosixException.class, e -> assertThat(e.errno()).isEqualTo(Errno.EACCES));
            assertThat(server.lines()).anyMatch(line -> line.startsWith("Invalid IPC credentials ("));
            assertThat(filesOf(directory)).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void thousandsOfConnectionsLeakNeitherFilesNorDescriptors(IpcTransportKind kind) throws Exception {
        try (TestIpcServer server = new TestIpcServer(settings(kind), service)) {
            byte[] response = new byte[BUFFER];
            byte[] request = EchoService.message(1, 64, 1);
            int rounds = 400;
            long before = 0;
            for (int i = 0; i < rounds; i++) {
                if (i == 10) {
                    int closed = i;
                    await(() -> service.disconnects.get() == closed);
                    before = descriptors();
                }
                try (IpcClient client = IpcClient.connect(settings(kind).service(), 1, null)) {
                    assertThat(client.call(request, request.length, response)).isEqualTo(request.length);
                }
            }
            await(() -> service.disconnects.get() == rounds);
            server.onLoop(ipc -> assertThat(ipc.active()).isZero());
            assertThat(descriptors()).isLessThanOrEqualTo(before);
            assertThat(filesOf(directory)).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(IpcTransportKind.class)
    void serverThatEndsIsNoticed(IpcTransportKind kind) throws Exception {
        TestIpcServer server = new TestIpcServer(settings(kind), service);
        try (IpcClient client = connect(settings(kind))) {
            server.close();
            byte[] buffer = new byte[BUFFER];
            assertThat(client.nextEvent(buffer, 60_000)).isEqualTo(-Errno.ENOTCONN);
            assertThat(client.call(EchoService.message(1, 20, 1), 20, buffer)).isEqualTo(-Errno.ENOTCONN);
            assertThat(filesOf(directory)).isZero();
        }
    }

    static long descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        }
    }

    static long filesOf(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
