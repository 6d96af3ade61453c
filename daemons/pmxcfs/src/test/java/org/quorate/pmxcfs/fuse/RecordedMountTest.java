package org.quorate.pmxcfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.TreePath;

/** Replays the recorded answers of pmxcfs's mount with the same system calls, step by step (spec 60 §6). */
class RecordedMountTest {
    private static final int GROUP = 33;

    /** The step in which pmxcfs shows the old text of a generated file (spec 60 §6.5). */
    private static final int DEBUG_READ_BACK = 175;

    @TempDir
    private Path directory;

    private int steps;

    @BeforeEach
    void aMountIsPossible() {
        assumeTrue(FuseMount.obstacle().isEmpty(), FuseMount.obstacle());
        assumeTrue(
                System.getProperty("user.name").equals("root"),
                "mounting for all users and acting as some of them needs root");
    }

    private static JsonNode recorded(String table) throws IOException {
        String folder = table.startsWith("unprivileged") ? "" : "/org/quorate/clusterfs/behaviour/";
        try (InputStream in =
                Objects.requireNonNull(RecordedMountTest.class.getResourceAsStream(folder + table + ".json"))) {
            return new ObjectMapper().readTree(in);
        }
    }

    @Test
    void localMode() throws Exception {
        try (MountedTree mounted = MountedTree.local(directory.resolve("mnt"), "pxnl", GROUP)) {
            replay("local", mounted, "pxnl");
            assertThat(steps).isEqualTo(270);
        }
    }

    @Test
    void quorateThenNot() throws Exception {
        try (MountedTree mounted = MountedTree.grouped(directory.resolve("mnt"), "pxn1", GROUP)) {
            replay("quorate", mounted, "pxn1");
            assertThat(steps).isEqualTo(270);
            mounted.quorate(false);
            steps = 0;
            replay("nonquorate", mounted, "pxn1");
            assertThat(steps).isEqualTo(44);
        }
    }

    @Test
    void otherUsers() throws Exception {
        try (MountedTree mounted = MountedTree.local(directory.resolve("mnt"), "pxn1", GROUP)) {
            for (String path : List.of("priv", "nd")) {
                mounted.change(new Operation.MakeDirectory(TreePath.of(path)));
            }
            for (String path : List.of("b.cfg", "priv/token.cfg")) {
                mounted.change(new Operation.Create(TreePath.of(path)));
                mounted.change(new Operation.Write(TreePath.of(path), 0, "changed\n".getBytes(UTF_8), false));
            }
            // A directory that only root may enter would cause the errors instead of the mount.
            SystemCalls.chmod(directory.toString(), 0755);
            replayAs(GROUP, "unprivileged-www-data", mounted);
            replayAs(65534, "unprivileged-nobody", mounted);
            assertThat(steps).isEqualTo(20);
        }
    }

    /** Replays a table in a thread that has the rights of the user and the group with this id. */
    private void replayAs(int id, String table, MountedTree mounted) throws IOException, InterruptedException {
        // That user cannot read the table or load a class if the sources lie in root's home.
        JsonNode recording = recorded(table);
        for (Class<?> used : List.of(RecordedSyscallStep.class, SystemCalls.class)) {
            Class<?>[] _ = used.getNestMembers();
        }
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread thread = Thread.ofPlatform().start(() -> {
            try {
                SystemCalls.actAs(id, id);
                replay(table, recording, mounted, "pxn1");
            } catch (Throwable thrown) {
                failure.set(thrown);
            }
        });
        thread.join();
        if (failure.get() != null) {
            throw new AssertionError("as " + id, failure.get());
        }
    }

    private void replay(String table, MountedTree mounted, String node) throws IOException {
        replay(table, recorded(table), mounted, node);
    }

    private void replay(String table, JsonNode recording, MountedTree mounted, String node) throws IOException {
        for (JsonNode step : recording) {
            steps++;
            String where = "%s.json, step %d: %s".formatted(table, steps, step);
            JsonNode expected = step.get("value");
            Object value = null;
            String result;
            try {
                value = new RecordedSyscallStep(mounted.directory(), node, step).perform();
                result = "OK";
            } catch (SystemCalls.Failed failed) {
                result = failed.error();
            }
            assertThat(result).as(where).isEqualTo(step.get("result").asText());
            if (result.equals("OK") && expected != null && !step.has("nondeterministic_value")) {
                compare(where, table, step, value, expected, node);
            }
        }
    }

    private static void compare(
            String where, String table, JsonNode step, @Nullable Object value, JsonNode expected, String node) {
        boolean ofAnotherTree = table.startsWith("unprivileged")
                && (step.get("op").asText().equals("readdir") || (expected.isObject() && expected.has("len")));
        if (ofAnotherTree) {
            return;
        }
        if (where.startsWith(table + ".json, step " + DEBUG_READ_BACK + ":")) {
            assertThat(expected.asText()).as(where).isEqualTo("0\n");
            assertThat(value).as(where).isEqualTo("1\n");
            return;
        }
        assertThat(String.valueOf(value)).as(where).isEqualTo(shown(expected, node));
    }

    private static String shown(JsonNode expected, String node) {
        if (expected.isArray()) {
            List<String> parts = new ArrayList<>();
            expected.forEach(part -> parts.add(shown(part, node)));
            boolean names = Stream.of(expected).allMatch(JsonNode::isTextual);
            return (names ? parts.stream().sorted().toList() : parts).toString();
        }
        if (expected.isObject()) {
            List<String> fields = new ArrayList<>();
            expected.fieldNames()
                    .forEachRemaining(
                            name -> fields.add(name + "=" + expected.get(name).asText()));
            return fields.toString();
        }
        return expected.asText().replace("{node}", node);
    }
}
