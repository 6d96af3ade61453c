package org.quorate.diagnosis.fact;

/**
 * What became of ICMP echo requests to another node's address on a link. Kernels answer them, so a busy process changes nothing.
 *
 * @param medianUs of the round trips; 0 if none came back
 * @param spreadUs between their first and third quartile
 * @param claimedMtu of the local interface
 * @param passingMtu the largest of some usual packet sizes that came back; 0 if none did
 */
public record Echo(
        long node, int link, int sent, int answered, long medianUs, long spreadUs, int claimedMtu, int passingMtu) {
    /** 0..1. */
    public double loss() {
        return sent == 0 ? 0 : 1 - (double) answered / sent;
    }
}
