package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.LogEntry;
import org.quorate.posix.Errno;

/** Replays recorded client requests, and compares the answers with those of pmxcfs (spec 60 §7). */
class RecordedRequestsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();
    private static final int PID = 23768;

    private final List<String> lines = new ArrayList<>();

    private static List<JsonNode> recorded(String name) throws IOException {
        try (InputStream in = RecordedRequestsTest.class.getResourceAsStream(name + ".jsonl")) {
            List<JsonNode> steps = new ArrayList<>();
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                JsonNode step = JSON.readTree(line);
                if (step.has("req")) {
                    steps.add(step);
                }
            }
            return steps;
        }
    }

    private int replay(RecordedPve2Node node, String name, Pve2AccessLevel access) throws IOException {
        Pve2RequestHandler requests = new Pve2RequestHandler(node.service(), (domain, level, text) -> lines.add(text));
        List<JsonNode> steps = recorded(name);
        for (JsonNode step : steps) {
            byte[] request = HEX.parseHex(step.get("req").asText());
            byte[] expected = HEX.parseHex(step.get("res").asText());
            int id = Endian.LITTLE.getInt(request, 0);
            Pve2Response pve2Response =
                    requests.answer(id, Arrays.copyOfRange(request, 16, request.length), access, PID);
            byte[] encoded = pve2Response.encode(id);
            String what = "%s %d %s".formatted(name, id, printable(request));
            assertThat(pve2Response.error())
                    .as(what)
                    .isEqualTo(step.get("res_error").asInt());
            assertThat(Endian.LITTLE.getInt(encoded, 0)).as(what).isEqualTo(Endian.LITTLE.getInt(expected, 0));
            assertThat(Endian.LITTLE.getInt(encoded, 8)).as(what).isEqualTo(encoded.length);
            assertThat(comparable(id, pve2Response.data())).as(what).isEqualTo(comparable(id, data(expected)));
        }
        return steps.size();
    }

    private static byte[] data(byte[] response) {
        return Arrays.copyOfRange(response, 24, response.length);
    }

    private static String printable(byte[] request) {
        byte[] start = Arrays.copyOfRange(request, Math.min(16, request.length), Math.min(60, request.length));
        return new String(start, UTF_8).replace('\0', '.');
    }

    /** Removes the counters that depend on earlier activity, and any ordering that is not guaranteed. */
    private static String comparable(int id, byte[] data) {
        String text = new String(data, UTF_8);
        return switch (id) {
            // The recording is of pmxcfs 9.1.6, which observed four files less.
            case 1 ->
                sorted(text.replaceAll("\"(cluster-id|multipath.*|.*/used-guest-ids)\": \\d+,\n", "")
                        .replaceAll("(\"[^\"]+\"): \\d+", "$1: N")
                        .replaceAll("}?,?\n", "\n"));
            case 2 -> text.replaceFirst("\"version\": \\d+", "\"version\": N");
            case 3 ->
                sorted(text.replaceAll("\"version\": \\d+", "\"version\": N").replaceAll("}}?,?\n", "}\n"));
            // The original leaves a backslash as it is, which is not valid JSON.
            case 8 -> text.replace("back \\\\ uml", "back \\ uml");
            case 10 -> sorted(text);
            default -> text;
        };
    }

    private static String sorted(String text) {
        return String.join("\n", text.lines().sorted().toList());
    }

    @Test
    void ofRootAndOfTheGroup() throws Exception {
        try (RecordedPve2Node node = new RecordedPve2Node()) {
            node.file("datacenter.cfg", "keyboard: en-us\n");
            node.file(
                    "priv/token.cfg",
                    "root@pam!tok 11111111-2222-3333-4444-555555555555\nuser@pve!t2 abc\nlast@pve!x nolf");
            Stream.of("mr", "u.cfg").forEach(path -> node.file(path, ""));
            Stream.of(99L, 5L, 102L, 4294967295L)
                    .forEach(vmid -> node.file("nodes/pxn1/qemu-server/" + vmid + ".conf", ""));
            node.file("nodes/other/qemu-server/104.conf", "");
            node.file(
                    "nodes/pxn1/qemu-server/100.conf",
                    "name: vm100\nmemory:  512 \ntags: a\"b\\c\nlock: backup\n[snap]\nlock: other\n");
            node.file("nodes/pxn1/lxc/200.conf", "hostname: ct\nlock: mounted");

            assertThat(replay(node, "root", Pve2AccessLevel.FULL)).isEqualTo(100);
            assertThat(lines)
                    .map(line -> line.replaceFirst(" of process .*", ""))
                    .containsExactly(
                            "clog_pack: assertion 'priority < 8' failed",
                            "refused the unknown IPC operation 0",
                            "refused the unknown IPC operation 99");
            assertThat(node.sent())
                    .filteredOn(sent -> sent.subtype() == LogEntry.SUBTYPE)
                    .hasSize(6);
            // Every accepted update is sent, including removals.
            assertThat(node.sent())
                    .filteredOn(sent -> sent.subtype() == KvStoreUpdate.SUBTYPE)
                    .hasSize(13);
            int before = node.sent().size();
            assertThat(replay(node, "www-data", Pve2AccessLevel.READ_ONLY)).isEqualTo(11);
            assertThat(node.sent()).hasSize(before);
        }
    }

    /** The configuration was not recorded, so it is built from the specification's description. */
    @Test
    void ofRepeatedProperties() throws Exception {
        try (RecordedPve2Node node = new RecordedPve2Node()) {
            node.file(
                    "nodes/pxn1/qemu-server/100.conf",
                    "lock: a\nlock: b\nlock: c\nempty:\nsp:   \n tags: x\nnotag\n[snap]\ntags: y\n");
            assertThat(replay(node, "properties", Pve2AccessLevel.FULL)).isEqualTo(4);
            assertThat(ask(node, 11, "d\0\0\0lock\0").data()).asString().isEqualTo("{\n\"100\":{\"lock\": \"c\"}\n}\n");
            assertThat(ask(node, 13, "d\0\0\0\2lock\0sp\0").data())
                    .asString()
                    .isEqualTo("{\n\"100\":{\"lock\": \"c\",\"sp\": \" \"}\n}\n");
        }
    }

    private Pve2Response ask(RecordedPve2Node node, int operation, String data) {
        return new Pve2RequestHandler(node.service(), (domain, level, text) -> lines.add(text))
                .answer(operation, data.getBytes(UTF_8), Pve2AccessLevel.FULL, PID);
    }

    @Test
    void aShortRequestForPropertiesIsInvalidEvenForAnUnknownGuest() throws Exception {
        try (RecordedPve2Node node = new RecordedPve2Node()) {
            assertThat(ask(node, 11, "d\0\0\0").error()).isEqualTo(-Errno.EINVAL);
            assertThat(ask(node, 13, "d\0\0\0\1\0").error()).isEqualTo(-Errno.EINVAL);
            assertThat(ask(node, 11, "d\0\0\0a\0").error()).isEqualTo(-Errno.ENOENT);
            assertThat(ask(node, 13, "d\0\0\0\1a\0").error()).isEqualTo(-Errno.ENOENT);
        }
    }

    @Test
    void aSlashTooManyOpensNothingPrivate() throws Exception {
        try (RecordedPve2Node node = new RecordedPve2Node()) {
            node.file("nodes/pxn1/priv/key", "secret");
            Pve2RequestHandler requests =
                    new Pve2RequestHandler(node.service(), (domain, level, text) -> lines.add(text));
            for (String path : List.of("nodes//pxn1/priv/key", "//nodes/pxn1//priv/key", "nodes/pxn1/priv/key")) {
                byte[] data = (path + "\0").getBytes(UTF_8);
                assertThat(requests.answer(6, data, Pve2AccessLevel.READ_ONLY, PID)
                                .error())
                        .as(path)
                        .isEqualTo(-1);
                assertThat(requests.answer(6, data, Pve2AccessLevel.FULL, PID).data())
                        .asString()
                        .isEqualTo("secret");
            }
        }
    }
}
