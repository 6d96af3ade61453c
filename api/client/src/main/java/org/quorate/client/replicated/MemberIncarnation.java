package org.quorate.client.replicated;

import org.quorate.client.Member;

/**
 * Identifies one incarnation of a member. A process that rejoins with the same process ID is a different incarnation.
 *
 * @param incarnation a number that differs from one incarnation to the next
 */
record MemberIncarnation(Member member, long incarnation) {}
