package org.quorate.services.cpg;

/**
 * One process in a member, joined or left list of a configuration change.
 *
 * @param reason one of the constants of {@link CpgChangeReason}
 */
public record CpgMember(int nodeId, int pid, int reason) {}
