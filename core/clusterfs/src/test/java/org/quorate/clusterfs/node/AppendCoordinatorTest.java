package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RingId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** Several nodes of a mixed group append to one file before any has heard of the others. */
class AppendCoordinatorTest {
    private static final TreePath KEYS = TreePath.of("authorized_keys");
    private static final TreePath NEW = TreePath.of("new");

    private final List<Result> results = new ArrayList<>();
    private SteppedFakeGroup group;
    private SteppedFakeGroup.PmxcfsMember pmxcfsMember;

    @BeforeEach
    void threeNodes() throws Exception {
        group = new SteppedFakeGroup(3);
        pmxcfsMember = group.joinOriginal(9);
        group.deliverAll();
        change(1, new Operation.Create(KEYS));
        change(1, write(KEYS, 0, "begin\n", false));
        for (SteppedFakeGroup.Member member : group.all()) {
            // A member's first append takes one more round.
            member.writing.append(NEW, new byte[1], results::add);
        }
        group.deliverAll();
        results.clear();
    }

    private static Operation.Write write(TreePath path, int offset, String text, boolean truncate) {
        return new Operation.Write(path, offset, text.getBytes(US_ASCII), truncate);
    }

    private void change(int node, Operation operation) {
        group.member(node).writing.change(operation, results::add);
    }

    private void append(SteppedFakeGroup.Member member, String text) {
        member.writing.append(KEYS, text.getBytes(US_ASCII), results::add);
    }

    /** Returns the file's content after checking that it is the same on all nodes. */
    private String content(SteppedFakeGroup.Member... members) {
        List<String> contents = new ArrayList<>();
        for (SteppedFakeGroup.Member member : members) {
            contents.add(
                    new String(Objects.requireNonNull(member.tree.find(KEYS)).content(), US_ASCII));
            assertThat(member.tree.checksum()).isEqualTo(members[0].tree.checksum());
        }
        return contents.getFirst();
    }

    private String content() {
        return content(group.member(1), group.member(2), group.member(3));
    }

    private static Result written(String text) {
        return Result.written(text.length());
    }

    @Test
    void allLinesOfAllAreThere() {
        List<String> lines = new ArrayList<>(List.of("begin"));
        for (int i = 0; i < 10; i++) {
            for (int node = 1; node <= 3; node++) {
                String line = "ssh-rsa " + "x".repeat(i) + " root@node" + node;
                lines.add(line);
                append(group.member(node), line + "\n");
            }
        }
        group.deliverAll();
        assertThat(content().lines()).containsExactlyElementsOf(lines);
        assertThat(results).hasSize(30).allMatch(Result::isOk);
    }

    /**
     * A pmxcfs node writes at the offset where it saw the end of the file. Its write survives unless it was sent after
     * the append but before the append was delivered; the two then overlap, as they would between two pmxcfs nodes.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 3})
    void whatAnOriginalWritesBeforeItStays(int delivered) {
        append(group.member(2), "two\n");
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        int end = content().length();
        change(3, write(KEYS, end, "original\n", false));
        group.deliverAll();
        assertThat(content()).isIn("begin\noriginal\ntwo\n", "begin\ntwo\noriginal\n");
        assertThat(results).containsExactlyInAnyOrder(written("two\n"), written("original\n"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aFileThatIsReplacedMeanwhileGetsNoGap(int delivered) {
        append(group.member(2), "two\n");
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        change(1, Operation.Write.truncateTo(KEYS, 0));
        change(1, write(KEYS, 0, "x\n", false));
        group.deliverAll();
        // The write overwrites what was appended in between, as it would on a single machine.
        assertThat(content()).isIn("x\ntwo\n", "x\no\n", "x\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aFileThatIsMovedOverItStaysWhole(int delivered) {
        change(1, new Operation.Create(NEW));
        change(1, write(NEW, 0, "a new file\n", false));
        group.deliverAll();
        append(group.member(2), "two\n");
        change(3, write(KEYS, 6, "original\n", false));
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        change(1, new Operation.Rename(NEW, KEYS));
        group.deliverAll();
        assertThat(content()).isIn("a new file\n", "a new file\ntwo\n");
    }

    @Test
    void whoLeavesGivesItsTurnUp() {
        SteppedFakeGroup.Member first = group.member(1);
        SteppedFakeGroup.Member second = group.member(2);
        SteppedFakeGroup.Member third = group.member(3);
        append(first, "one\n");
        append(second, "two\n");
        group.deliverNext();
        group.deliverNext();
        group.leave(first);
        group.deliverAll();
        assertThat(content(second, third)).isEqualTo("begin\ntwo\n");
        assertThat(results).contains(written("two\n"));
    }

    @Test
    void aStoppedHolderKeepsItsTurnSoThatItOverwritesNothing() {
        append(group.member(1), "one\n");
        append(group.member(2), "two\n");
        group.member(1).stop();
        for (int i = 0; i < 8; i++) {
            group.deliverAll();
            group.tick();
        }
        append(group.member(3), "three\n");
        group.deliverAll();
        assertThat(results).isEmpty();

        group.member(1).resume();
        do {
            assertThat("begin\none\ntwo\nthree\n").startsWith(content());
        } while (group.deliverNext());

        assertThat(results).containsExactly(written("one\n"), written("two\n"), written("three\n"));
        assertThat(pmxcfsMember.tree.checksum()).isEqualTo(group.member(1).tree.checksum());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void appendsSurviveWhenTheGroupStopsBeingMixedAndBecomesMixedAgain(int delivered) throws Exception {
        append(group.member(1), "one\n");
        append(group.member(2), "two\n");
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        group.leave(pmxcfsMember);
        append(group.member(3), "three\n");
        group.deliverAll();
        append(group.member(1), "four\n");
        append(group.member(2), "five\n");
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        SteppedFakeGroup.PmxcfsMember another = group.joinOriginal(10);
        group.deliverAll();

        assertThat(content().lines()).containsExactlyInAnyOrder("begin", "one", "two", "three", "four", "five");
        assertThat(results).hasSize(5).allMatch(Result::isOk);
        assertThat(another.tree.checksum()).isEqualTo(group.member(1).tree.checksum());
    }

    @Test
    void whoJoinsTakesTurnsToo() throws Exception {
        append(group.member(1), "one\n");
        append(group.member(2), "two\n");
        group.deliverNext();
        SteppedFakeGroup.Member fourth = group.join(4);
        append(fourth, "four\n");
        group.deliverAll();
        append(fourth, "five\n");
        append(group.member(1), "six\n");
        group.deliverAll();
        assertThat(content(group.member(1), group.member(2), group.member(3), fourth)
                        .lines())
                .contains("begin", "one", "two", "four", "five", "six")
                .hasSize(6);
    }

    /** Nothing is delivered while a ring is being formed, for example. */
    @Test
    void turnsLastWhileNothingIsDelivered() {
        append(group.member(1), "one\n");
        append(group.member(2), "two\n");
        append(group.member(3), "three\n");
        group.deliverNext();
        group.deliverNext();
        group.deliverNext();
        for (int i = 0; i < 20; i++) {
            group.tick();
        }
        group.deliverAll();
        assertThat(content()).isEqualTo("begin\none\ntwo\nthree\n");
        assertThat(results).containsExactly(written("one\n"), written("two\n"), written("three\n"));
    }

    @Test
    void whoWaitsForATurnIsToldThatQuorumIsLost() {
        append(group.member(1), "one\n");
        append(group.member(2), "two\n");
        group.deliverNext();
        group.deliverNext();
        group.member(2).writing.quorumUnknown(RingId.NONE, List.of(), false);
        assertThat(results).containsExactly(Result.refused(Errno.EACCES));
    }

    /** The group stalls after some messages, and goes on when the append has timed out. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anAppendThatTimesOutIsBusyOnlyIfItsDataWasNotSent(int delivered) {
        append(group.member(1), "one\n");
        group.deliverAll();
        results.clear();
        append(group.member(1), "held\n");
        append(group.member(2), "two\n");
        group.deliverNext();
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        IntStream.range(0, 30).forEach(i -> group.tick());
        group.deliverAll();
        assertThat(results).containsExactly(Result.refused(Errno.EIO), Result.refused(Errno.EBUSY));
        assertThat(content()).isEqualTo("begin\none\nheld\n");
    }

    /** Nodes join and leave meanwhile. Every acknowledged append appears exactly once, and none is torn. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void inAnyOrder(boolean isMixed) throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            threeNodes();
            if (!isMixed) {
                group.leave(pmxcfsMember);
            }
            Set<String> acknowledged = new HashSet<>();
            for (int i = 0; i < 120; i++) {
                int choice = random.nextInt(100);
                if (choice < 30) {
                    String line = "line " + i + " ".repeat(random.nextInt(9)) + "end";
                    group.anyMember(random).writing.append(KEYS, (line + "\n").getBytes(US_ASCII), result -> {
                        if (result.isOk()) {
                            acknowledged.add(line);
                        }
                    });
                } else if (choice < 97) {
                    boolean _ = group.deliverNext();
                } else if (choice < 98 && group.all().length > 2) {
                    // Two nodes stay, so that some node always has the tree.
                    group.leave(group.all()[2 + random.nextInt(group.all().length - 2)]);
                } else {
                    SteppedFakeGroup.Member _ = group.join(100 + i);
                }
            }
            group.deliverAll();
            assertThat(content(group.all()).lines())
                    .as("seed %s", seed)
                    .containsAll(acknowledged)
                    .doesNotHaveDuplicates()
                    .allMatch(line -> line.equals("begin") || line.matches("line \\d+ *end"));
        }
    }

    @Test
    void errorsAreThoseOfWrites() {
        group.member(1).writing.append(NEW, new byte[1], results::add);
        group.deliverAll();
        change(1, Operation.Write.truncateTo(KEYS, 1 << 20));
        group.deliverAll();
        append(group.member(2), "x");
        group.deliverAll();
        group.member(3).writing.quorumUnknown(RingId.NONE, List.of(), false);
        append(group.member(3), "x");
        assertThat(results)
                .containsExactly(
                        Result.refused(Errno.ENOENT),
                        Result.written(0),
                        Result.refused(Errno.EFBIG),
                        Result.refused(Errno.EACCES));
    }
}
