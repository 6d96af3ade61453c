package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * The result of querying one node of the node list.
 *
 * @param facts the node's facts; {@code null} if it did not answer
 * @param address the address at which it answered, otherwise its first address; always taken from a local file
 * @param failure why there are no facts, or why they had to be fetched over ssh
 * @param skewMs the minimum amount by which its clock is ahead of the local clock; negative if it is behind
 * @param unproven whether the facts may come from an impostor, because the answer was not authenticated
 * @param sshFailed whether a query over ssh was tried in vain
 */
public record NodeQueryResult(
        long id,
        String name,
        @Nullable NodeFacts facts,
        String address,
        String failure,
        long skewMs,
        boolean unproven,
        boolean sshFailed) {

    /** The beginning of the failure for a machine of another cluster. The name of that cluster follows. */
    public static final String OF_CLUSTER = "it belongs to the cluster ";

    /** The failure for such a machine if its answer is not authenticated. */
    public static final String CLAIMS_OTHER_CLUSTER = "it claims to belong to another cluster";

    /** The failure for a machine without a cluster whose answer is not authenticated. */
    public static final String CLAIMS_NO_CLUSTER = "it claims to belong to no cluster";

    /** The failure for any other answer that was discarded because it is not authenticated. */
    public static final String NOT_PROVEN = "its answer is not authenticated";

    /** The failure of a node that was left out on purpose. */
    public static final String NOT_QUERIED = "not queried";

    /** Creates the result of a query in which ssh has not failed. */
    public NodeQueryResult(
            long id,
            String name,
            @Nullable NodeFacts facts,
            String address,
            String failure,
            long skewMs,
            boolean unproven) {
        this(id, name, facts, address, failure, skewMs, unproven, false);
    }

    /** Creates a result whose facts, if it has any, are known to come from that node. */
    public NodeQueryResult(
            long id, String name, @Nullable NodeFacts facts, String address, String failure, long skewMs) {
        this(id, name, facts, address, failure, skewMs, false);
    }

    /** Returns whether the facts were discarded, because the machine that answered is a node of another cluster. */
    public boolean isForeign() {
        return facts == null && (failure.startsWith(OF_CLUSTER) || failure.startsWith(CLAIMS_OTHER_CLUSTER));
    }

    /** Returns whether the node, or one way to it, has missed the deadline. */
    public boolean isLate() {
        return UnknownReason.of(failure).isLate();
    }

    /** Returns this failure, after a query over ssh has failed too. */
    public NodeQueryResult afterFailedSsh(String why) {
        return new NodeQueryResult(id, name, facts, address, failure + "; " + sshFailure(why), skewMs, unproven, true);
    }

    /** Marks a failure as that of ssh, which begins only some of its messages with its name. */
    public static String sshFailure(String why) {
        return why.startsWith("ssh: ") ? why : "ssh: " + why;
    }
}
