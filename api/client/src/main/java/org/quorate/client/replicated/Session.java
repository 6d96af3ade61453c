package org.quorate.client.replicated;

import org.quorate.client.Member;

/**
 * One life of a member: a process that comes back with the same process id is another one.
 *
 * @param incarnation differs from one life to the next
 */
record Session(Member member, long incarnation) {}
