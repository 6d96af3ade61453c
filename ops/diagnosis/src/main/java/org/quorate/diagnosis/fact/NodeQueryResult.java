package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * The result of querying one node of the node list.
 *
 * @param facts the node's facts; {@code null} if it did not answer
 * @param address the address at which it answered, otherwise its first address; always taken from the local node list
 * @param failure why there are no facts
 * @param skewMs the minimum amount by which its clock is ahead of the local clock; negative if it is behind
 */
public record NodeQueryResult(
        long id, String name, @Nullable NodeFacts facts, String address, String failure, long skewMs) {}
