package org.quorate.client.replicated;

import org.quorate.client.Member;

/**
 * Identifies a round in which the members compare their states.
 *
 * @param starter the member that started the round
 * @param number a number that is unique among the starter's rounds
 */
record StateSyncRoundId(Member starter, long number) {}
