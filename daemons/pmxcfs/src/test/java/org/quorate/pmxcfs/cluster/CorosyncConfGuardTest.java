package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.pmxcfs.cluster.CorosyncConfVerdict.Stance;

/**
 * Tests the local files of several nodes, whose simulated corosyncs reach each other if their files name the same port
 * (spec 60 §8.3).
 */
class CorosyncConfGuardTest {
    /** A port on which no node can be reached. */
    private static final String BLOCKED = "5999";

    private static final Pattern PORT = Pattern.compile("mcastport: (\\d+)");

    @TempDir
    private Path directory;

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private long now = 1_000_000;

    /** A machine with corosync. It publishes no verdict unless it has a guard. */
    private final class Node implements CorosyncConfGuard.Corosync, CorosyncConfGuard.Peers {
        final String name;
        final Path file;
        final List<String> lines = new ArrayList<>();
        final Map<String, byte[]> keys = new HashMap<>();
        final CorosyncConfGuard guard;
        byte[] running = CorosyncConfFixture.GOOD.bytes();
        int reloads;
        int loads;
        CorosyncConfGuard.ReloadStatus lastReload = CorosyncConfGuard.ReloadStatus.DONE;
        boolean isolated;
        boolean refusesReload;
        boolean readsAnotherFile;

        Node(String name) throws IOException {
            this.name = name;
            file = Files.createDirectories(directory.resolve(name)).resolve("corosync.conf");
            Files.write(file, running);
            guard = new CorosyncConfGuard(
                    file, name, this, this, (domain, level, text) -> lines.add(level + " " + text));
        }

        private String port() {
            var matcher = PORT.matcher(new String(running, UTF_8));
            return matcher.find() ? matcher.group(1) : "";
        }

        List<Node> ring() {
            return nodes.values().stream()
                    .filter(each -> each == this || isHeardBy(each))
                    .toList();
        }

        private boolean isHeardBy(Node other) {
            return !isolated && !other.isolated && other.port().equals(port()) && !port().equals(BLOCKED);
        }

        @Override
        public LocalCorosyncState state() {
            long ringVersion = ring().stream().mapToLong(Node::version).max().orElseThrow();
            return new LocalCorosyncState(true, ring().size() * 2 > nodes.size(), version(), ringVersion, loads);
        }

        long version() {
            return new CorosyncConfRevision(running).version();
        }

        @Override
        public void reload() {
            reloads++;
            if (refusesReload) {
                lastReload = CorosyncConfGuard.ReloadStatus.FAILED;
                return;
            }
            for (Node each : ring()) {
                each.running = each.readsAnotherFile ? each.running : each.content();
                each.loads++;
            }
        }

        @Override
        public CorosyncConfGuard.ReloadStatus lastReload() {
            return lastReload;
        }

        @Override
        public void publish(String key, byte[] value) {
            keys.put(key, value);
        }

        @Override
        public Map<String, byte[]> published(String key) {
            Map<String, byte[]> told = new HashMap<>();
            ring().forEach(each -> {
                byte[] value = each.keys.get(key);
                if (each != this && value != null) {
                    told.put(each.name, value);
                }
            });
            return told;
        }

        byte[] content() {
            try {
                return Files.readAllBytes(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void says(CorosyncConfRevision revision, Stance stance, String reason) {
            keys.put(
                    CorosyncConfVerdict.KEY,
                    CorosyncConfVerdict.of(revision, stance, reason).encode());
        }

        Stance stance() {
            byte[] told = Objects.requireNonNull(keys.get(CorosyncConfVerdict.KEY), "what it tells");
            return CorosyncConfVerdict.decode(told).orElseThrow().stance();
        }

        Path lastGood() {
            return directory.resolve(name).resolve("corosync.conf.last-good");
        }

        Path takenBack() {
            return directory.resolve(name).resolve("corosync.conf.taken-back");
        }
    }

    private Node node(String name) throws IOException {
        Node made = new Node(name);
        nodes.put(name, made);
        return made;
    }

    /** Returns three Quorate nodes that run with the good file. */
    private List<Node> three() throws IOException {
        List<Node> all = List.of(node("n1"), node("n2"), node("n3"));
        all.forEach(each -> each.guard.follow(CorosyncConfFixture.GOOD.bytes(), true, now));
        pass(1);
        assertThat(all).extracting(Node::stance).containsOnly(Stance.KEPT);
        return all;
    }

    /** Passes a file to all guards, as a change made by the first node. */
    private void change(List<Node> all, byte[] content) {
        all.forEach(each -> each.guard.follow(content, each == all.getFirst(), now));
    }

    private void pass(double seconds) {
        long end = now + (long) (seconds * 1000);
        while (now < end) {
            now += 250;
            nodes.values().forEach(each -> each.guard.observe(now));
        }
    }

    private static byte[] conf(int version, String more) {
        return ("totem {\n  config_version: " + version + "\n}\n" + more).getBytes(UTF_8);
    }

    @Test
    void itFollowsWhatIsNewer() throws IOException {
        Node node = node("n1");
        Files.delete(node.file);
        CorosyncConfGuard guard = node.guard;
        guard.follow(new byte[0], true, now);
        assertThat(node.file).doesNotExist();
        guard.follow("totem {}".getBytes(UTF_8), true, now);
        assertThat(node.file).doesNotExist();
        guard.follow(conf(3, ""), true, now);
        pass(10);
        assertThat(node.reloads).as("there was none").isZero();
        guard.follow(conf(3, ""), true, now);
        pass(10);
        assertThat(node.reloads).as("it is the same").isZero();
        guard.follow(conf(3, "# as new, other text\n"), true, now);
        pass(10);
        assertThat(node.reloads).isEqualTo(1);
        guard.follow(conf(2, ""), true, now);
        assertThat(node.file).hasBinaryContent(conf(3, "# as new, other text\n"));
        guard.follow(conf(4, ""), false, now);
        pass(100);
        assertThat(node.reloads).as("somebody else does").isEqualTo(1);
        assertThat(node.file).hasBinaryContent(conf(4, ""));
        assertThat(node.lines.stream().filter(line -> !line.startsWith("WARNING")))
                .containsExactly(
                        "CRIT unable to parse cluster config_version",
                        "NOTICE wrote new corosync config '" + node.file + "' (version = 3)",
                        "NOTICE wrote new corosync config '" + node.file + "' (version = 3)",
                        "CRIT local corosync.conf is newer",
                        "NOTICE wrote new corosync config '" + node.file + "' (version = 4)");
    }

    @Test
    void aNewOneIsTakenByAllReloadedByOneAndKept() throws IOException {
        List<Node> all = three();
        Files.setPosixFilePermissions(all.get(1).file, PosixFilePermissions.fromString("rw-r-----"));
        byte[] changed =
                CorosyncConfFixture.GOOD.withVersion(2).with("  token: 5000\n").bytes();
        change(all, changed);
        pass(0.75);
        assertThat(all).extracting(each -> each.reloads).containsOnly(0);
        pass(0.5);
        assertThat(all).extracting(each -> each.reloads).containsExactly(1, 0, 0);
        for (Node each : all) {
            assertThat(each.file).hasBinaryContent(changed);
            assertThat(each.lastGood()).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.takenBack()).doesNotExist();
            assertThat(each.running).isEqualTo(changed);
            assertThat(each.stance()).isEqualTo(Stance.WILLING);
        }
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(all.get(1).lastGood())))
                .isEqualTo("rw-r-----");
        pass(61);
        assertThat(all).extracting(Node::stance).containsOnly(Stance.KEPT);
        assertThat(all).extracting(each -> each.reloads).containsExactly(1, 0, 0);
    }

    /**
     * Changes the file on the first two nodes and reloads. The third corosync reads its old file again, and its node is
     * returned.
     */
    private Node missReload(List<Node> all, byte[] changed) {
        change(all.subList(0, 2), changed);
        pass(6);
        assertThat(all).extracting(Node::version).containsExactly(2L, 2L, 1L);
        return all.getLast();
    }

    @Test
    void aNodeThatGetsTheFileAfterTheReloadReloadsOnce() throws IOException {
        List<Node> all = three();
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Node late = missReload(all, changed);

        late.guard.follow(changed, false, now);
        pass(3);

        assertThat(late.running).isEqualTo(changed);
        assertThat(late.lines.getLast()).contains("reloading corosync.conf version 2", "still runs with version 1");
        pass(100);
        assertThat(all).extracting(each -> each.reloads).containsExactly(1, 0, 1);
        assertThat(all).extracting(Node::stance).containsOnly(Stance.KEPT);
    }

    /** Nodes that run Proxmox's pmxcfs publish no verdict. */
    @Test
    void aMissedReloadIsRepeatedWithoutOpinionsOfOthers() throws IOException {
        List<Node> all = List.of(node("n1"), node("n2"), node("n3"));
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Files.write(all.get(0).file, changed);
        Files.write(all.get(1).file, changed);
        all.getFirst().reload();

        all.getLast().guard.follow(changed, false, now);
        pass(3);

        assertThat(all).extracting(Node::version).containsOnly(2L);
    }

    /** After a restart pmxcfs finds the machine's file equal to the tree's, and starts no trial. */
    @Test
    void aMissedReloadIsRepeatedIfTheFileWasWrittenBeforeARestart() throws IOException {
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Node late = missReload(three(), changed);
        Files.write(late.file, changed);

        late.guard.follow(changed, true, now);
        pass(3);

        assertThat(late.running).isEqualTo(changed);
    }

    @Test
    void aNodeThatWasPartitionedDuringTheChangeReloads() throws IOException {
        List<Node> all = three();
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        all.getLast().isolated = true;
        Node late = missReload(all, changed);
        pass(100);
        late.isolated = false;

        late.guard.follow(changed, false, now);
        pass(3);

        assertThat(late.running).isEqualTo(changed);
    }

    @Test
    void aFileThatNoMemberRunsWithIsNotReloadedByOthers() throws IOException {
        List<Node> all = three();
        all.forEach(each ->
                each.guard.follow(CorosyncConfFixture.GOOD.withVersion(2).bytes(), false, now));
        pass(100);
        assertThat(all).extracting(each -> each.reloads).containsOnly(0);
    }

    /** The reload would make the other node's corosync read a file that the cluster has not agreed on. */
    @Test
    void aMissedReloadWaitsWhileAnotherNodeHasANewerFile() throws IOException {
        List<Node> all = three();
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Node late = missReload(all, changed);
        CorosyncConfRevision next = CorosyncConfFixture.GOOD.withVersion(3).candidate();
        all.get(1).guard.follow(next.content(), false, now);

        late.guard.follow(changed, false, now);
        pass(10);
        assertThat(late.reloads).isZero();

        all.getFirst().says(next, Stance.REFUSED, "Could not open key");
        pass(4);
        assertThat(all).extracting(Node::version).containsOnly(2L);
    }

    @Test
    void aMissedReloadIsNotRepeatedAgainstAnObjection() throws IOException {
        List<Node> all = three();
        CorosyncConfRevision changed = CorosyncConfFixture.GOOD.withVersion(2).candidate();
        Node late = missReload(all, changed.content());
        Files.write(late.file, changed.content());
        all.get(1).says(changed, Stance.WITHDRAWN, "quorum was lost with it");

        late.guard.follow(changed.content(), false, now);
        pass(10);

        assertThat(late.reloads).isZero();
    }

    @Test
    void aMissedReloadDoesNotLoadAFileThatWasEditedByHand() throws IOException {
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Node late = missReload(three(), changed);
        late.guard.follow(changed, false, now);
        Files.write(late.file, CorosyncConfFixture.GOOD.withVersion(9).bytes());

        pass(100);

        assertThat(late.reloads).isZero();
    }

    @Test
    void anEngineThatStaysBehindCausesOnlyOneReload() throws IOException {
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Node late = missReload(three(), changed);
        late.readsAnotherFile = true;

        late.guard.follow(changed, false, now);
        pass(100);
        late.guard.follow(changed, false, now);
        pass(100);

        assertThat(late.reloads).isEqualTo(1);
    }

    /** The caller that changed the file uses this to know when to continue. */
    @Test
    void itIsSettledWhenTheEngineRunsWithItOrWillNot() throws IOException {
        List<Node> all = three();
        CorosyncConfGuard first = all.getFirst().guard;
        assertThat(first.isSettled()).isTrue();
        change(
                all,
                CorosyncConfFixture.GOOD.withVersion(2).with("  token: 5000\n").bytes());
        assertThat(first.isSettled()).as("while the nodes are asked").isFalse();
        pass(1.25);
        assertThat(all.getFirst().reloads).isEqualTo(1);
        assertThat(first.isSettled()).isTrue();

        all.getFirst().lastReload = CorosyncConfGuard.ReloadStatus.ASKED;
        assertThat(first.isSettled()).as("not answered yet").isFalse();
        all.getFirst().lastReload = CorosyncConfGuard.ReloadStatus.DONE;

        change(
                all,
                CorosyncConfFixture.GOOD
                        .withVersion(3)
                        .with("  token: 5\n  token_coefficient: 0\n")
                        .bytes());
        assertThat(first.isSettled()).as("refused").isTrue();

        all.getFirst().refusesReload = true;
        change(
                all,
                CorosyncConfFixture.GOOD.withVersion(4).with("  token: 6000\n").bytes());
        assertThat(first.isSettled()).isFalse();
        pass(1.25);
        assertThat(first.isSettled()).as("the engine refuses to reload").isTrue();
    }

    /** corosync was started with a different file, and the caller must not wait for a reload that never comes. */
    @Test
    void itIsSettledWhenTheEngineReadsAnotherFile() throws IOException {
        List<Node> all = three();
        all.forEach(each -> each.readsAnotherFile = true);
        change(
                all,
                CorosyncConfFixture.GOOD.withVersion(2).with("  token: 5000\n").bytes());
        pass(1.25);
        assertThat(all.getFirst().reloads).isEqualTo(1);
        pass(0.25);
        assertThat(all.getFirst().guard.isSettled()).isTrue();
        pass(70);
        assertThat(all.getFirst().lines)
                .filteredOn(line -> line.contains("check that it reads"))
                .singleElement()
                .asString()
                .contains("corosync has reloaded, but runs with version 1 instead of 2");
    }

    @Test
    void whatIsWrongNobodyGetsAndTheNextIsTaken() throws IOException {
        List<Node> all = three();
        change(
                all,
                CorosyncConfFixture.GOOD
                        .withVersion(2)
                        .with("  token: 5\n  token_coefficient: 0\n")
                        .bytes());
        pass(30);
        for (Node each : all) {
            assertThat(each.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.lastGood()).doesNotExist();
            assertThat(each.stance()).isEqualTo(Stance.REFUSED);
            assertThat(each.lines)
                    .singleElement()
                    .isEqualTo("CRIT corosync.conf version 2 was not installed, and '" + each.file
                            + "' is unchanged: parse error in config: The token timeout parameter (5 ms) may not be less than"
                            + " (30 ms). (to fix: correct /etc/pve/corosync.conf and raise config_version)");
        }
        byte[] good =
                CorosyncConfFixture.GOOD.withVersion(3).with("  token: 5000\n").bytes();
        change(all, good);
        pass(3);
        for (Node each : all) {
            assertThat(each.file).hasBinaryContent(good);
            assertThat(each.running).isEqualTo(good);
        }
    }

    @Test
    void whatOneNodeRefusesTheOthersPutBackUnread() throws IOException {
        List<Node> all = three();
        CorosyncConfRevision changed = CorosyncConfFixture.GOOD.withVersion(2).candidate();
        List<Node> ours = all.subList(0, 2);
        change(ours, changed.content());
        pass(0.5);
        assertThat(all.get(1).file).hasBinaryContent(changed.content());
        all.get(2).says(changed, Stance.REFUSED, "Could not open key");
        pass(20);
        for (Node each : ours) {
            assertThat(each.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.takenBack()).hasBinaryContent(changed.content());
            assertThat(each.running).isEqualTo(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.stance()).isEqualTo(Stance.WITHDRAWN);
            assertThat(each.reloads).isZero();
            assertThat(each.lines.getLast())
                    .startsWith("CRIT corosync.conf version 2 was rolled back before the reload, and version 1 is in '"
                            + each.file + "' again: ")
                    .contains("n3 rejected it: Could not open key");
        }
        // This happens at each membership change.
        all.getFirst().guard.follow(changed.content(), false, now);
        pass(5);
        assertThat(all.getFirst().file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
        assertThat(all.getFirst().lines.getLast())
                .contains("has rejected or rolled back version 2")
                .contains("raise config_version");
        byte[] next = CorosyncConfFixture.GOOD.withVersion(3).bytes();
        change(all, next);
        pass(3);
        for (Node each : all) {
            assertThat(each.running).isEqualTo(next);
            assertThat(each.takenBack()).doesNotExist();
        }
    }

    /** Otherwise a split brain could result. */
    @Test
    void whatChangesVotesIsNotTakenBack() throws IOException {
        List<Node> all = three();
        byte[] larger = CorosyncConfFixture.GOOD
                .withVersion(2)
                .withPort(Integer.parseInt(BLOCKED))
                .withNodes(CorosyncConfFixture.node(1)
                        + CorosyncConfFixture.node(2)
                        + CorosyncConfFixture.node(3)
                        + CorosyncConfFixture.node(4))
                .bytes();
        change(all, larger);
        pass(300);
        for (Node each : all) {
            assertThat(each.state().quorate()).isFalse();
            assertThat(each.file).hasBinaryContent(larger);
            assertThat(each.lines)
                    .contains(
                            "NOTICE corosync.conf version 2 changes the votes, so it will not be rolled back automatically");
        }
    }

    /** Other nodes may already have overwritten the old key. */
    @Test
    void aStepOfAKeyRotationIsNotRolledBack() throws IOException {
        List<Node> all = three();
        byte[] step = CorosyncConfFixture.GOOD
                .withVersion(2)
                .withPort(Integer.parseInt(BLOCKED))
                .with("  secondary_keyfile: /etc/corosync/authkey.next\n")
                .bytes();
        change(all, step);
        pass(300);
        for (Node each : all) {
            assertThat(each.state().quorate()).isFalse();
            assertThat(each.file).hasBinaryContent(step);
            assertThat(each.lines).anyMatch(line -> line.contains("is a step of a key rotation"));
        }
    }

    @Test
    void whatWasRefusedIsNotTakenAtTheNextStart() throws IOException {
        Node one = three().getFirst();
        byte[] bad = CorosyncConfFixture.GOOD
                .withVersion(2)
                .with("  token: 5\n  token_coefficient: 0\n")
                .bytes();
        one.guard.follow(bad, true, now);
        assertThat(one.stance()).isEqualTo(Stance.REFUSED);
        one.guard.follow(bad, false, now);
        assertThat(one.stance()).as("others are told why").isEqualTo(Stance.REFUSED);
        assertThat(one.takenBack()).hasBinaryContent(bad);
        CorosyncConfGuard restarted =
                new CorosyncConfGuard(one.file, one.name, one, one, (domain, level, text) -> one.lines.add(text));
        restarted.follow(bad, true, now);
        assertThat(one.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
        byte[] corrected =
                CorosyncConfFixture.GOOD.withVersion(2).with("  token: 2000\n").bytes();
        restarted.follow(corrected, true, now);
        assertThat(one.file).hasBinaryContent(corrected);
        assertThat(one.takenBack()).doesNotExist();
    }

    @Test
    void aMachineThatHasLeftItsClusterTakesTheNextOnesFile() throws IOException {
        Node one = node("n1");
        Files.write(one.takenBack(), CorosyncConfFixture.GOOD.withVersion(7).bytes());
        Files.delete(one.file);

        one.guard.follow(CorosyncConfFixture.GOOD.bytes(), false, now);

        assertThat(one.content()).isEqualTo(CorosyncConfFixture.GOOD.bytes());
        assertThat(one.takenBack()).doesNotExist();
    }

    /** This is the state after the node was partitioned, rolled the file back and was restarted. */
    @Test
    void whatOthersKeepIsTakenAfterAll() throws IOException {
        List<Node> all = three();
        Node one = all.getFirst();
        byte[] second = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        Files.write(one.takenBack(), second);
        one.isolated = true;
        one.guard.follow(second, false, now);
        change(all.subList(1, 3), second);
        pass(75);
        assertThat(all.get(1).stance()).isEqualTo(Stance.KEPT);
        assertThat(one.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
        one.isolated = false;
        pass(5);
        assertThat(one.file).hasBinaryContent(second);
        assertThat(one.running).isEqualTo(second);
        assertThat(one.takenBack()).doesNotExist();
    }

    /** A withdrawal restores the file that corosync runs with, and a loss of quorum restores the last good file. */
    @Test
    void twoChangesWithinAMinute() throws IOException {
        List<Node> all = three();
        byte[] second = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        change(all, second);
        pass(5);
        CorosyncConfRevision third = CorosyncConfFixture.GOOD.withVersion(3).candidate();
        change(all.subList(0, 2), third.content());
        all.get(2).says(third, Stance.REFUSED, "Could not open key");
        pass(1);
        for (Node each : all) {
            assertThat(each.file).hasBinaryContent(second);
            assertThat(each.running).isEqualTo(second);
        }
        change(all, CorosyncConfFixture.GOOD.withVersion(4).bytes());
        pass(5);
        assertThat(all)
                .allMatch(each -> Arrays.equals(
                        each.running, CorosyncConfFixture.GOOD.withVersion(4).bytes()));
        change(all, CorosyncConfFixture.GOOD.withVersion(5).withPort(5999).bytes());
        pass(40);
        for (Node each : all) {
            assertThat(each.lines).anyMatch(line -> line.contains("quorum was lost with corosync.conf version 5"));
            assertThat(each.running).isEqualTo(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.state().quorate()).isTrue();
        }
    }

    @Test
    void whoComesLaterDoesNotTakeWhatTheOthersPutBack() throws IOException {
        List<Node> all = three();
        CorosyncConfRevision changed = CorosyncConfFixture.GOOD.withVersion(2).candidate();
        all.getFirst().says(changed, Stance.WITHDRAWN, "quorum was lost with it");
        Node late = all.get(2);
        late.guard.follow(changed.content(), false, now);
        assertThat(late.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
        assertThat(late.takenBack()).hasBinaryContent(changed.content());
        assertThat(late.stance()).isEqualTo(Stance.WITHDRAWN);
        assertThat(late.lines.getLast()).contains("n1 rolled it back: quorum was lost with it");
    }

    @Test
    void nodesOfTheOriginalAreNotWaitedForAndSilentOnesNotForEver() throws IOException {
        Node ours = node("n1");
        Node original = node("n2");
        Node silent = node("n3");
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        ours.guard.follow(changed, true, now);
        pass(1);
        assertThat(ours.reloads).isEqualTo(1);
        assertThat(original.keys).isEmpty();
        silent.says(CorosyncConfFixture.GOOD.candidate(), Stance.KEPT, "");
        ours.guard.follow(CorosyncConfFixture.GOOD.withVersion(3).bytes(), true, now);
        pass(4.75);
        assertThat(ours.reloads).isEqualTo(1);
        pass(0.25);
        assertThat(ours.reloads).isEqualTo(2);
        assertThat(ours.lines)
                .contains("WARNING corosync.conf version 3 is being reloaded without confirmation from n3");
    }

    @Test
    void whatCostsTheRingItsQuorumIsTakenBackByAll() throws IOException {
        List<Node> all = three();
        byte[] breaking = CorosyncConfFixture.GOOD.withVersion(2).withPort(5999).bytes();
        change(all, breaking);
        pass(20);
        for (Node each : all) {
            assertThat(each.running).isEqualTo(breaking);
            assertThat(each.state().quorate()).isFalse();
        }
        pass(10);
        for (Node each : all) {
            assertThat(each.running).isEqualTo(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.file).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.takenBack()).hasBinaryContent(breaking);
            assertThat(each.state().quorate()).isTrue();
            assertThat(each.lines.getLast())
                    .startsWith(
                            "CRIT quorum was lost with corosync.conf version 2 and did not return within 24 s: rolled back to version 1 in '"
                                    + each.file + "' and reloading");
        }
        pass(200);
        // A joining node makes all nodes look at the tree's file again.
        all.forEach(each -> each.guard.follow(breaking, false, now));
        pass(10);
        byte[] good = CorosyncConfFixture.GOOD.withVersion(3).withPort(5407).bytes();
        assertThat(all).extracting(Node::stance).containsOnly(Stance.WITHDRAWN);
        change(all, good);
        pass(100);
        for (Node each : all) {
            assertThat(each.running).isEqualTo(good);
            assertThat(each.lastGood()).hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
            assertThat(each.takenBack()).doesNotExist();
            assertThat(each.stance()).isEqualTo(Stance.KEPT);
        }
    }

    @Test
    void aNodeThatIsCutOffMeanwhileComesBackToWhatTheOthersHave() throws IOException {
        List<Node> all = three();
        byte[] changed = CorosyncConfFixture.GOOD.withVersion(2).bytes();
        change(all, changed);
        pass(5);
        Node cutOff = all.get(2);
        cutOff.isolated = true;
        pass(26);
        assertThat(cutOff.file).as("taken back").hasBinaryContent(CorosyncConfFixture.GOOD.bytes());
        cutOff.isolated = false;
        pass(60);
        assertThat(cutOff.file).hasBinaryContent(changed);
        assertThat(cutOff.running).isEqualTo(changed);
        assertThat(cutOff.takenBack()).doesNotExist();
        assertThat(cutOff.lines.getLast()).endsWith("and is being reloaded: the other nodes run with it");
        assertThat(all).extracting(Node::stance).containsOnly(Stance.KEPT);
    }

    @Test
    void whatSomebodyElseChangedMeanwhileIsLeft() throws IOException {
        List<Node> all = three();
        change(all, CorosyncConfFixture.GOOD.withVersion(2).withPort(5999).bytes());
        pass(5);
        byte[] byHand = CorosyncConfFixture.GOOD.withVersion(9).bytes();
        Files.write(all.getFirst().file, byHand);
        pass(100);
        assertThat(all.getFirst().file).hasBinaryContent(byHand);
        assertThat(all.getFirst().lines.getLast()).contains("was changed by another program in the meantime");
    }

    @Test
    void onlyAQuorateRingLoadsTheVotesThatAFailedWriterHasLeft() throws IOException {
        List<Node> all = three();
        byte[] larger = CorosyncConfFixture.GOOD
                .withVersion(2)
                .withNodes(CorosyncConfFixture.GOOD.nodes() + CorosyncConfFixture.node(4))
                .bytes();
        all.forEach(each -> each.guard.follow(larger, false, now));
        all.getLast().isolated = true;
        pass(14);
        assertThat(all).extracting(Node::version).containsOnly(1L);
        pass(2);
        assertThat(all).extracting(Node::version).containsExactly(2L, 2L, 1L);
    }

    @Test
    void anAddressThatTheMachineLacksIsNotWrittenBackOverAnEditOfTheSameVersion() throws IOException {
        Node node = node("n1");
        CorosyncConfFixture old = CorosyncConfFixture.GOOD;
        byte[] renumbered =
                old.withNodes(old.nodes().replace("10.77.", "10.88.")).bytes();
        Files.write(node.file, renumbered);

        node.guard.follow(old.bytes(), true, now);
        assertThat(node.content()).isEqualTo(renumbered);
        assertThat(node.lines).anyMatch(line -> line.contains("an address that the machine lacks"));

        // A higher version may prepare a move that is still to come.
        node.guard.follow(old.withVersion(2).bytes(), true, now);
        assertThat(node.content()).isEqualTo(old.withVersion(2).bytes());
    }

    @Test
    void anAddressThatTheMachineHasReplacesAWrongOneOfTheSameVersion() throws IOException {
        Node node = node("n1");
        byte[] right = CorosyncConfFixture.GOOD
                .withNodes(CorosyncConfFixture.GOOD.nodes().replace("10.77.", "127.0."))
                .bytes();
        node.guard.follow(right, true, now);
        assertThat(node.content()).isEqualTo(right);
    }
}
