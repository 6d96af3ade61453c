package org.quorate.client.replicated;

import org.quorate.client.Member;

/**
 * One time that the members compare their states.
 *
 * @param starter who called for it
 * @param number differs from all other rounds of the starter's
 */
record Round(Member starter, long number) {}
