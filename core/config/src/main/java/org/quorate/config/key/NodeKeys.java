package org.quorate.config.key;

import java.util.List;
import java.util.stream.IntStream;

/** The section {@code nodelist.node}, one for each node (spec 50 §4.3). */
public final class NodeKeys {
    public static final Section NODE = Section.repeated("nodelist.node");

    public static final Key NODEID = NODE.u32("nodeid")
            .range("with knet 1 to 65535")
            .derived("without knet from an IPv4 ring0_addr")
            .means("number of the node in the ring");
    public static final Key NAME = NODE.text("name").means("a machine finds itself by it; required with several links");
    public static final Key QUORUM_VOTES = NODE.u32("quorum_votes").byDefault(1).means("votes of the node");

    public static final Key DATACENTER_ID =
            NODE.text("datacenterid").means("a number that the quorum device reports to qnetd");

    /** By link. */
    public static final List<Key> ADDRESSES = IntStream.range(0, 8)
            .mapToObj(link -> NODE.text("ring" + link + "_addr")
                    .onReload(Reload.BY_LINK)
                    .means("address or name on link " + link))
            .toList();

    private NodeKeys() {}
}
