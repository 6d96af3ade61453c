package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/** Talks to the real server through shared memory (spec 60 §7.1). */
class Pve2IpcServerTest {
    private static final int MIB = 1 << 20;
    private static final int FLAG = 0x40000000;
    private static final int NEXT = 0x40010000;
    private static final int GUESTS = 7000;

    /** The first 40 bytes of responses of pmxcfs 9.1.17, with zeros as padding. */
    private static final String FIRST_OF_BIG =
            "06000000000000000000100000000000000000000000000002000000000000000000000000000000";

    private static final String LAST_OF_BIG =
            "00000100000000005000000000000000000000000000000004000000000000000100000000000000";
    private static final String INVALID =
            "00000100000000002800000000000000eaffffff0000000004000000000000000000000000000000";

    @TempDir
    Path sockets;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<IpcClient> clients = new ArrayList<>();
    private RecordedPve2Node node;
    private Pve2IpcServer server;

    @BeforeEach
    void start() throws Exception {
        node = new RecordedPve2Node();
        node.file("hello", "hello\n");
        node.file("e", "");
        node.file("big", "x".repeat(MIB));
        int group = (int) Files.getAttribute(sockets, "unix:gid");
        server = Pve2IpcServer.start(
                "pve2", sockets.toString(), node.service(), group, (_, _, text) -> lines.add(text), failures::add);
    }

    @AfterEach
    void stop() {
        clients.forEach(IpcClient::close);
        server.close();
        node.close();
        assertThat(failures).isEmpty();
    }

    private IpcClient connect(int bufferBytes) throws PosixException {
        clients.add(IpcClient.connect("pve2", bufferBytes, sockets.toString()));
        return clients.getLast();
    }

    /** Returns the response in hex, with a run of 'x' at its end replaced by its length. */
    private static String call(IpcClient client, int id, String data) {
        byte[] request = IpcMessageHeader.request(id, 16 + data.length());
        System.arraycopy(data.getBytes(UTF_8), 0, request, 16, data.length());
        byte[] response = new byte[client.bufferBytes()];
        int length = client.call(request, request.length, response);
        int end = length;
        while (response[end - 1] == 'x') {
            end--;
        }
        return HexFormat.of().formatHex(response, 0, end) + (end < length ? " " + (length - end) : "");
    }

    @Test
    void shortAnswersAndErrorsAreThoseOfPmxcfs() throws PosixException {
        IpcClient client = connect(MIB);
        assertThat(call(client, 6, "hello\0"))
                .isEqualTo("06000000000000001e00000000000000000000000000000068656c6c6f0a");
        assertThat(call(client, FLAG | 6, "hello\0"))
                .isEqualTo(
                        "06000000000000002e0000000000000000000000000000000400000000000000000000000000000068656c6c6f0a");
        assertThat(call(client, FLAG | 6, "e\0"))
                .isEqualTo("06000000000000002800000000000000000000000000000004000000000000000000000000000000");
        assertThat(call(client, FLAG | 6, "none\0"))
                .isEqualTo("06000000000000002800000000000000feffffff0000000004000000000000000000000000000000");
        assertThat(call(client, FLAG | 9, ""))
                .isEqualTo("09000000000000002800000000000000d4ffffff0000000004000000000000000000000000000000");
        assertThat(call(client, 9, "")).isEqualTo("09000000000000001800000000000000d4ffffff00000000");
        assertThat(call(client, 0x10000, "\1\0\0\0")).isEqualTo("00000100000000001800000000000000d4ffffff00000000");
        assertThat(unknownOperations()).isEmpty();
        assertThat(lines).isEmpty();
        assertThat(call(client, 6, "big\0")).isEqualTo("06000000000000001800000000000000a6ffffff00000000");
    }

    @Test
    void aLongAnswerComesInChunksUntilAnyOtherRequest() throws PosixException {
        IpcClient client = connect(MIB);
        assertThat(call(client, FLAG | 6, "big\0")).isEqualTo(FIRST_OF_BIG + " 1048536");
        assertThat(call(client, NEXT, "\1\0\0\0")).isEqualTo(LAST_OF_BIG + " 40");
        assertThat(call(client, NEXT, "\2\0\0\0")).isEqualTo(INVALID);
        List<Runnable> interruptions = List.of(
                () -> assertThat(call(client, NEXT, "\2\0\0\0")).isEqualTo(INVALID),
                () -> assertThat(call(client, NEXT, "\1\0\0\0\0")).isEqualTo(INVALID),
                () -> assertThat(call(client, NEXT, "")).isEqualTo(INVALID),
                () -> call(client, FLAG | 6, "hello\0"),
                () -> call(client, 6, "hello\0"));
        for (Runnable interruption : interruptions) {
            assertThat(call(client, FLAG | 6, "big\0")).startsWith(FIRST_OF_BIG);
            interruption.run();
            assertThat(call(client, NEXT, "\1\0\0\0")).isEqualTo(INVALID);
        }
    }

    @Test
    void theOldestRemainderYieldsWhenClientsDoNotFetch() throws PosixException {
        for (int i = 0; i <= PendingChunks.MOST_BYTES / MIB; i++) {
            assertThat(call(connect(16_384), FLAG | 6, "big\0")).endsWith(" 16344");
        }
        assertThat(call(clients.getFirst(), NEXT, "\1\0\0\0")).isEqualTo(INVALID);
        for (IpcClient client : clients.subList(1, clients.size())) {
            assertThat(call(client, NEXT, "\1\0\0\0")).endsWith(" 16344");
            assertThat(call(client, NEXT, "\2\0\0\0")).endsWith(" 16344");
        }
    }

    @Test
    void theListThePropertiesAndTheMetricsOfManyGuestsArriveWhole() throws Exception {
        // With this name and these tags, the list and the properties exceed one message as well.
        String home = "n".repeat(120);
        String tags = "production;".repeat(12);
        node.directories("nodes/" + home, "nodes/" + home + "/qemu-server");
        StringBuilder metrics = new StringBuilder();
        for (int vmid = 100; vmid < 100 + GUESTS; vmid++) {
            node.file("nodes/" + home + "/qemu-server/" + vmid + ".conf", "meta: uid=" + vmid + "\ntags: " + tags);
            String sample = vmid + ":1234567890".repeat(17);
            assertThat(node.service().setKey("rrd/pve-vm-9.0/" + vmid, (sample + '\0').getBytes(UTF_8)))
                    .isTrue();
            metrics.append("pve-vm-9.0/" + vmid + ":" + sample + "\n");
        }
        Pve2Client client = new Pve2Client(sockets.toString(), Duration.ofMinutes(1));
        byte[] list = client.call(3, new byte[0]);
        byte[] properties = client.call(13, "\0\0\0\0\3lock\0tags\0meta\0".getBytes(UTF_8));
        byte[] dump = client.call(10, new byte[0]);

        assertThat(List.of(list.length, properties.length, dump.length)).allMatch(length -> length > MIB);
        assertThat(Arrays.mismatch(dump, (metrics + "\0").getBytes(UTF_8))).isEqualTo(-1);
        JsonNode ids = new ObjectMapper().readTree(list).path("ids");
        JsonNode found = new ObjectMapper().readTree(properties);
        assertThat(List.of(ids.size(), found.size())).containsOnly(GUESTS);
        for (int vmid = 100; vmid < 100 + GUESTS; vmid++) {
            assertThat(ids.at("/" + vmid + "/node").asText()).isEqualTo(home);
            assertThat(found.at("/" + vmid + "/meta").asText()).isEqualTo("uid=" + vmid);
            assertThat(found.at("/" + vmid + "/tags").asText()).isEqualTo(tags);
        }
        assertThatThrownBy(() -> client.call(6, "none\0".getBytes(UTF_8)))
                .isInstanceOfSatisfying(
                        PosixException.class, e -> assertThat(e.errno()).isEqualTo(Errno.ENOENT));
    }

    private List<Integer> unknownOperations() {
        return node.service().ask(view -> view.status().unknownOperations());
    }

    @Test
    void anUnknownOperationIsRecordedAndLoggedOnce() throws PosixException {
        IpcClient client = connect(MIB);
        assertThat(call(client, 14, "")).isEqualTo("0e000000000000001800000000000000d4ffffff00000000");
        assertThat(call(client, FLAG | 14, "")).startsWith("0e000000000000002800000000000000d4ffffff");
        assertThat(unknownOperations()).containsExactly(14);
        assertThat(lines).singleElement().asString().startsWith("refused the unknown IPC operation 14 of process ");

        for (int operation = 100; operation >= 14; operation--) {
            assertThat(call(client, operation, "")).endsWith("d4ffffff00000000");
        }
        assertThat(unknownOperations()).hasSize(16).contains(14);
        assertThat(lines).hasSize(16);
    }
}
