package org.quorate.clusterfs.node;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.node.SteppedFakeGroup.Node;
import org.quorate.clusterfs.node.WriteQuorumRule.Count;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.TreePath;

/** Gives each test a quorate group of three nodes that have some old files. */
abstract class SteppedGroupTestBase {
    static final List<Integer> ALL = List.of(1, 2, 3);
    final List<Result> results = new ArrayList<>();
    SteppedFakeGroup group;
    Member a;
    Member b;
    Member c;

    @BeforeEach
    void threeNodes() throws StoreException {
        begin(3);
        c = group.member(3);
    }

    /** Replaces the group with one of this many nodes. */
    final void begin(int count) throws StoreException {
        group = new SteppedFakeGroup(count);
        a = group.member(1);
        b = group.member(2);
        write(a, "old", "older");
        results.clear();
    }

    void create(Member member, String name) {
        member.writing.change(new Operation.Create(TreePath.of(name)), results::add);
    }

    void write(Member member, String... names) {
        List.of(names).forEach(name -> create(member, name));
        group.deliverAll();
    }

    void form(boolean quorate, Node... ring) {
        group.form(quorate, ring);
        group.deliverAll();
    }

    /** Forms a ring in a cluster of two nodes, which has the vote of the QDevice. */
    void formWithDevice(Node... ring) {
        group.formCounted(new Count(3, ring.length + 1, 1, true), ring);
        group.deliverAll();
    }

    /** Shuts a process down cleanly, and prepares the next one. */
    void shutDown(Member member) throws StoreException {
        member.writing.stop();
        group.deliverAll();
        member.restartPmxcfs();
    }
}
