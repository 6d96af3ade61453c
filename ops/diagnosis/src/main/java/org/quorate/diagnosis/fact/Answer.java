package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * What came of asking a listed node.
 *
 * @param facts {@code null} if it has not answered
 * @param address at which it has answered, else its first; from the asker's own node list
 * @param failure why there are no facts
 * @param skewMs by how much its clock is surely ahead of the asker's; negative: behind
 */
public record Answer(long id, String name, @Nullable NodeFacts facts, String address, String failure, long skewMs) {}
