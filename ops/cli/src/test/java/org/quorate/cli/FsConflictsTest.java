package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.LostMergeFixture.Editor;
import org.quorate.cli.command.ExitCode;
import org.quorate.pmxcfs.conflict.ConflictReview;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.store.ConflictFile;
import org.quorate.pmxcfs.store.WalBackedDatabase;

/** {@code quorate fs conflicts}. */
final class FsConflictsTest {
    private static final String ON_A = "nodes/a/qemu-server/100.conf";
    private static final String ON_B = "nodes/b/qemu-server/100.conf";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path state;

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    private @Nullable InProcessPmxcfs served;

    @AfterEach
    void stop() throws Exception {
        if (served != null) {
            served.close();
            served = null;
        }
    }

    private static void twoNodes(Editor tree) {
        tree.mkdir("nodes/a/qemu-server").mkdir("nodes/b/qemu-server");
    }

    private Path merge(Consumer<Editor> common, Consumer<Editor> loser, Consumer<Editor> winner) throws Exception {
        Path kept = LostMergeFixture.in(state, common, loser, winner, 0);
        served = InProcessPmxcfs.in(state);
        return kept;
    }

    private Path mergeOneFileEach() throws Exception {
        return merge(
                FsConflictsTest::twoNodes, tree -> tree.write("mine", "loser"), tree -> tree.write("theirs", "winner"));
    }

    private int conflicts(String... arguments) {
        return run("--socket", InProcessPmxcfs.socket(state), arguments);
    }

    private int run(String option, Path target, String... arguments) {
        console.clear();
        List<String> words = new ArrayList<>(List.of("fs", "conflicts", option, target.toString()));
        words.addAll(List.of(arguments));
        return Main.execute(words.toArray(String[]::new));
    }

    private void restore(String... paths) {
        List<String> words = new ArrayList<>(List.of("--restore"));
        words.addAll(List.of(paths));
        assertThat(conflicts(words.toArray(String[]::new))).as(console.err()).isZero();
    }

    /** Returns "PATH KEPT CURRENT" for each difference. */
    private List<String> listed() throws Exception {
        assertThat(conflicts("--json")).as(console.err()).isZero();
        List<String> lines = new ArrayList<>();
        for (JsonNode each : new ObjectMapper().readTree(console.out()).path("differences")) {
            lines.add(String.join(
                    " ",
                    each.path("path").asText(),
                    each.path("kept").asText(),
                    each.path("current").asText()));
        }
        return lines;
    }

    private FileSystemClient connect() throws Exception {
        return FileSystemClient.connect(InProcessPmxcfs.socket(state));
    }

    /** Returns the content of every file of the running tree. */
    private Map<String, String> files() throws Exception {
        Map<String, String> files = new TreeMap<>();
        try (FileSystemClient client = connect()) {
            for (Listing.Line line : client.tree("")) {
                if (!line.isDirectory()) {
                    files.put(line.path(), new String(client.read(line.path()), UTF_8));
                }
            }
        }
        return files;
    }

    private void mergeEveryCombination(int excess) throws Exception {
        LostMergeFixture.in(
                state,
                tree -> List.of("cc", "cd", "cu", "dc", "dd", "du", "rd", "uc", "ud", "uu", "ru")
                        .forEach(name -> tree.write(name, "common")),
                tree -> tree.write("cc", "loser")
                        .write("cd", "loser")
                        .write("cu", "loser")
                        .replace("rd", "loser")
                        .replace("ru", "loser")
                        .delete("dc")
                        .delete("dd")
                        .delete("du")
                        .write("new/loser", "loser")
                        .write("both", "loser")
                        .write("same", "same"),
                tree -> tree.write("winner", "winner")
                        .write("cc", "winner")
                        .replace("dc", "winner")
                        .write("uc", "winner")
                        .delete("cd")
                        .delete("dd")
                        .delete("rd")
                        .delete("ud")
                        .write("both", "winner")
                        .write("same", "same"),
                excess);
    }

    private void assertWinnersChangesStand() throws Exception {
        assertThat(files())
                .containsAllEntriesOf(
                        Map.of("winner", "winner", "cc", "winner", "dc", "winner", "uc", "winner", "both", "winner"))
                .doesNotContainKeys("cd", "dd", "rd", "ud");
    }

    @Test
    void theSecretOfAnHaResourceIsNotDeleted() throws Exception {
        String secret = "priv/ha-secrets/7";
        merge(tree -> tree.write(secret, "a=b"), tree -> tree.delete(secret), tree -> tree.write("theirs", "winner"));
        conflicts("--restore");
        assertThat(console.err()).contains("skipped " + secret);
        assertThat(files()).containsEntry(secret, "a=b");
    }

    @Test
    void listsWhatEachSideDidAndRestoresWhatOnlyTheLoserChanged() throws Exception {
        mergeEveryCombination(0);
        served = InProcessPmxcfs.in(state);
        assertThat(listed())
                .containsExactly(
                        "both created created",
                        "cc changed changed",
                        "cd changed deleted",
                        "cu changed unchanged",
                        "dc deleted changed",
                        "du deleted unchanged",
                        "new created unchanged",
                        "new/loser created unchanged",
                        "rd changed deleted",
                        "ru changed unchanged",
                        "uc unchanged changed",
                        "ud unchanged deleted",
                        "winner unchanged created");
        assertThat(conflicts()).isZero();
        assertThat(console.out())
                .contains("created    unchanged  yes       new/\n", "changed    changed    if named  cc\n")
                .contains("--restore restores 5 of 13.");

        restore();

        assertWinnersChangesStand();
        assertThat(files())
                .containsAllEntriesOf(Map.of("cu", "loser", "ru", "loser", "new/loser", "loser"))
                .doesNotContainKey("du");
        restore();
        assertThat(console.out()).startsWith("0 changes made.");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 12, 19, 100})
    void aCommonVersionThatIsTooHighRevertsNothingOfTheWinner(int excess) throws Exception {
        mergeEveryCombination(excess);
        served = InProcessPmxcfs.in(state);

        restore();

        assertWinnersChangesStand();
    }

    @Test
    void withoutTheLogANewFileIsOnlyRestoredIfItOrADirectoryAboveIsNamed() throws Exception {
        mergeEveryCombination(0);
        Files.move(WalBackedDatabase.walDirectoryOf(InProcessPmxcfs.database(state)), state.resolve("dropped"));
        served = InProcessPmxcfs.in(state);
        assertThat(listed()).contains("rd changed unknown", "new/loser changed unknown", "cu changed unchanged");

        restore();
        assertWinnersChangesStand();
        assertThat(files()).containsEntry("cu", "loser").doesNotContainKey("new/loser");

        restore("new/");
        assertThat(files()).containsEntry("new/loser", "loser");
    }

    @Test
    void namedPathsAreRestoredWhicheverSideChangedThem() throws Exception {
        mergeEveryCombination(0);
        served = InProcessPmxcfs.in(state);

        restore("/cc", "rd", "ud", "winner");

        assertThat(files())
                .containsAllEntriesOf(Map.of("cc", "loser", "rd", "loser", "ud", "common", "cu", "common"))
                .doesNotContainKeys("winner", "new/loser");
    }

    @Test
    void namingADirectoryLeavesTheWinnersChangesInIt() throws Exception {
        mergeEveryCombination(0);
        served = InProcessPmxcfs.in(state);

        restore("/");

        assertWinnersChangesStand();
        assertThat(files()).containsEntry("cu", "loser");
    }

    @Test
    void aRestoredFileThatTheClusterDeletesIsNotRestoredAgain() throws Exception {
        mergeOneFileEach();
        restore();
        try (FileSystemClient client = connect()) {
            client.remove("mine");
        }

        restore();

        assertThat(files()).containsOnlyKeys("theirs");
    }

    @Test
    void aFileThatIsWrittenAfterTheComparisonIsSkipped() throws Exception {
        merge(
                tree -> tree.write("changed", "common").write("deleted", "common"),
                tree -> tree.write("changed", "loser").delete("deleted").write("created", "loser"),
                tree -> tree.mkdir("other"));
        Path database = InProcessPmxcfs.database(state);
        try (FileSystemClient client = connect()) {
            ConflictReview review =
                    ConflictReview.of(ConflictFile.list(database).getFirst(), client.snapshot(), database);
            for (String path : List.of("changed", "created", "deleted")) {
                client.put(path, "later".getBytes(UTF_8));
            }

            assertThat(review.restore(List.of(), client, (_, _) -> true, _ -> {}))
                    .hasSize(3)
                    .allMatch(line -> line.contains("was changed while this command ran"));
        }
        assertThat(files()).isEqualTo(Map.of("changed", "later", "created", "later", "deleted", "later"));
    }

    @Test
    void aDirectoryIsNeitherDeletedNorRecreatedAgainstTheWinner() throws Exception {
        merge(
                tree -> tree.mkdir("filled").mkdir("removed"),
                tree -> tree.delete("filled").write("removed/sub/file", "loser"),
                tree -> tree.write("filled/file", "winner").delete("removed"));
        assertThat(listed()).contains("filled deleted changed", "removed/sub/file created deleted");

        restore();
        assertThat(files()).containsOnlyKeys("filled/file");

        assertThat(conflicts("--restore", "filled", "removed/sub/file")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("'filled' was not restored: the directory is not empty");
        assertThat(files()).containsOnlyKeys("filled/file", "removed/sub/file");
    }

    @Test
    void aFileAndADirectoryCanTakeEachOthersPlace() throws Exception {
        merge(
                tree -> tree.write("a", "common").write("b/file", "common"),
                tree -> tree.delete("a")
                        .write("a/file", "loser")
                        .delete("b/file")
                        .delete("b")
                        .write("b", "loser"),
                tree -> tree.mkdir("other"));
        assertThat(conflicts("--restore", "a/file")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("'a' is a file now");

        restore();

        assertThat(files()).isEqualTo(Map.of("a/file", "loser", "b", "loser"));
    }

    @Test
    void aGuestThatOnlyTheLoserMovedIsMoved() throws Exception {
        merge(
                tree -> tree.write(ON_A, "common"),
                tree -> tree.move(ON_A, ON_B).replace(ON_B, "loser").delete("nodes/a/qemu-server"),
                tree -> tree.mkdir("other"));
        assertThat(conflicts("--restore", ON_A)).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("the saved copy has this guest at '" + ON_B + "'");

        restore();

        assertThat(files()).isEqualTo(Map.of(ON_B, "loser"));
        assertThat(listed()).containsExactly("other unchanged created");
    }

    @Test
    void whatTheWinnerDeletedDoesNotComeBackUnderTheLosersNewName() throws Exception {
        merge(
                tree -> tree.write(ON_A, "common").write("old", "common").mkdir("nodes/b/qemu-server"),
                tree -> tree.move(ON_A, ON_B).replace(ON_B, "loser").move("old", "new"),
                tree -> tree.delete(ON_A).delete("old"));

        restore();

        assertThat(files()).isEmpty();
    }

    @Test
    void aVmidThatBothSidesUsedIsSkippedUnlessBothPathsAreNamed() throws Exception {
        merge(
                FsConflictsTest::twoNodes,
                tree -> tree.write(ON_B, "loser").write("user.cfg", "loser"),
                tree -> tree.write(ON_A, "winner"));

        assertThat(conflicts("--restore")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("'" + ON_B + "' was not restored: VMID 100 is in use by '" + ON_A + "'");
        assertThat(files()).isEqualTo(Map.of(ON_A, "winner", "user.cfg", "loser"));

        restore(ON_A, ON_B);
        assertThat(files()).isEqualTo(Map.of(ON_B, "loser", "user.cfg", "loser"));
    }

    @Test
    void theClusterIdIsNoConflict() throws Exception {
        merge(
                tree -> tree.write("a", "common"),
                tree -> tree.write("cluster-id", "loser").write("a", "loser"),
                tree -> tree.write("cluster-id", "winner"));

        assertThat(listed()).containsExactly("a changed unchanged");
    }

    @Test
    void locksAreNeverRestoredAndCorosyncConfOnlyIfNamed() throws Exception {
        merge(
                tree -> tree.mkdir("priv/lock/held").write("corosync.conf", "common"),
                tree -> tree.delete("priv/lock/held").mkdir("priv/lock/own").write("corosync.conf", "loser"),
                tree -> tree.mkdir("priv/lock/theirs"));
        assertThat(listed()).containsExactly("corosync.conf changed unchanged");

        restore();
        restore("/");
        assertThat(console.out()).startsWith("0 changes made.");
        assertThat(conflicts("--restore", "priv/lock/own")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("locks are never restored");

        restore("corosync.conf");
        assertThat(files()).containsEntry("corosync.conf", "loser");
    }

    @Test
    void theLosersHaStatusAndItsMoveOfAnHaGuestAreNotRestored() throws Exception {
        merge(
                tree -> tree.write("ha/resources.cfg", "vm: 100\n")
                        .write("ha/manager_status", "common")
                        .write(ON_A, "common")
                        .mkdir("nodes/b/qemu-server"),
                tree -> tree.write("ha/manager_status", "loser")
                        .move(ON_A, ON_B)
                        .write("user.cfg", "loser"),
                tree -> tree.mkdir("other"));

        restore();
        assertThat(console.err()).contains("skipped ha/manager_status", "has this guest at " + ON_A);
        assertThat(conflicts("--restore", "ha/manager_status")).isEqualTo(ExitCode.ERROR);
        assertThat(files())
                .containsAllEntriesOf(Map.of("ha/manager_status", "common", ON_A, "common", "user.cfg", "loser"))
                .doesNotContainKey(ON_B);
    }

    @Test
    void aPathWithoutADifferenceIsRefusedBeforeAnyChange() throws Exception {
        mergeOneFileEach();

        assertThat(conflicts("--restore", "mine", "min")).isEqualTo(ExitCode.ERROR);

        assertThat(console.err()).contains("'min': the saved copy does not differ at this path");
        assertThat(files()).containsOnlyKeys("theirs");
    }

    @Test
    void discardingNeedsANumberWhileSeveralTreesAreKept() throws Exception {
        Path first = mergeOneFileEach();
        Path second = Files.copy(first, Path.of(first.toString().replace(".conflict-1-", ".conflict-2-")));
        assertThat(conflicts()).isZero();
        assertThat(console.out()).startsWith("Saved copy 2,").contains("(--tree 1)");

        assertThat(conflicts("--discard")).isEqualTo(ExitCode.USAGE);
        assertThat(conflicts("--discard", "--tree", "3")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("no saved copy has the number 3; this node has 1, 2");
        assertThat(conflicts("--discard", "--tree", "1")).isZero();
        assertThat(first).doesNotExist();
        assertThat(second).exists();
        assertThat(conflicts("--discard")).isZero();

        assertThat(listed()).isEmpty();
        assertThat(conflicts("--restore")).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("no saved copy is next to " + InProcessPmxcfs.database(state));
    }

    @Test
    void withoutQuorumTheListWorksAndTheRestoreIsRefused() throws Exception {
        mergeOneFileEach();
        stop();
        served = InProcessPmxcfs.withoutQuorum(state);

        assertThat(listed()).contains("mine created unchanged");
        assertThat(conflicts("--restore")).isEqualTo(ExitCode.NOT_QUORATE);
        assertThat(console.err()).contains("this node has no quorum");
    }

    @Test
    void aStoppedNodeCanBeListedButNotRestored() throws Exception {
        mergeOneFileEach();
        stop();

        assertThat(run("--database", InProcessPmxcfs.database(state))).isZero();
        assertThat(console.out()).contains("created    unchanged  yes       mine\n");
        assertThat(run("--database", InProcessPmxcfs.database(state), "--restore"))
                .isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("--database is read-only");
        assertThat(run("--database", state.resolve("missing/config.db"))).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("does not exist or is not readable");
    }

    @Test
    void aDamagedTreeIsReportedAndCanBeDiscarded() throws Exception {
        Path kept = mergeOneFileEach();
        Files.writeString(kept, "damaged".repeat(100));

        assertThat(conflicts()).isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains(kept + " is damaged", "--discard");
        assertThat(conflicts("--discard")).isZero();
    }

    @Test
    void contradictoryOptionsAreUsageErrors() {
        assertThat(conflicts("--restore", "--discard")).isEqualTo(ExitCode.USAGE);
        assertThat(conflicts("--restore", "--json")).isEqualTo(ExitCode.USAGE);
        assertThat(conflicts("storage.cfg")).isEqualTo(ExitCode.USAGE);
    }
}
