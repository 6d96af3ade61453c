package org.quorate.simulation.terms;

import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.base.JoinCounts;
import org.quorate.clusterfs.replication.VoteLayout;

/** A cluster of the model. Each node has one vote. Nodes are numbered from 0, and a set of nodes has one bit for each. */
enum Cluster {
    THREE_NODES(3),
    /** The search begins two faults later, when two of the nodes have stopped pmxcfs. */
    THREE_NODES_WITH_ONE_MEMBER(3),
    TWO_NODES_WITH_QDEVICE(2),
    /** qnetd keeps a record. The other clusters with a QDevice have corosync's qnetd. */
    TWO_NODES_WITH_WITNESS(2),

    /** Without {@code wait_for_all}, which only removes some runs. */
    TWO_NODE(2),
    FOUR_NODES_WITH_QDEVICE(4);

    final int size;
    final int all;

    Cluster(int size) {
        this.size = size;
        this.all = (1 << size) - 1;
    }

    boolean hasDevice() {
        return this == TWO_NODES_WITH_QDEVICE || this == TWO_NODES_WITH_WITNESS || this == FOUR_NODES_WITH_QDEVICE;
    }

    boolean isMajority(int nodes) {
        return 2 * Integer.bitCount(nodes) > size;
    }

    /** Returns whether these nodes need the QDevice or {@code two_node} for quorum. */
    boolean isHalf(int nodes) {
        return 2 * Integer.bitCount(nodes) == size;
    }

    /** Returns the layout of a ring. A node's join count is 1 if it has joined since the last quorate ring, and else 0. */
    VoteLayout layout(int ring, int joined) {
        JoinCounts joins = new JoinCounts(
                set(ring).stream().collect(Collectors.toMap(Function.identity(), node -> (long) (joined >> node & 1))),
                Set.of());
        return new VoteLayout(
                set(all).stream().collect(Collectors.toMap(Function.identity(), _ -> 1)),
                set(ring),
                joins,
                (size + 1) / 2,
                hasDevice(),
                this == TWO_NODE);
    }

    static Set<Integer> set(int nodes) {
        return IntStream.of(each(nodes)).boxed().collect(Collectors.toSet());
    }

    static int mask(Iterable<Integer> nodes) {
        int mask = 0;
        for (int node : nodes) {
            mask |= 1 << node;
        }
        return mask;
    }

    private static final int[][] EACH = IntStream.range(0, 16)
            .mapToObj(nodes ->
                    IntStream.range(0, 4).filter(n -> (nodes >> n & 1) != 0).toArray())
            .toArray(int[][]::new);

    /** Returns the nodes of a set. The caller must not change the array. */
    static int[] each(int nodes) {
        return EACH[nodes];
    }

    /** Returns the set after each node n has got the number {@code names[n]}. */
    static int renamed(int nodes, int[] names) {
        int result = 0;
        for (int node : each(nodes)) {
            result |= 1 << names[node];
        }
        return result;
    }

    static String letters(int nodes) {
        return IntStream.of(each(nodes))
                .mapToObj(node -> Character.toString('A' + node))
                .collect(Collectors.joining(",", "{", "}"));
    }
}
