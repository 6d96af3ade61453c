package org.quorate.simulation;

/**
 * The kinds of malformed packets that an {@link MalformedPacketSender} sends. No correct node produces them, and each stands for a
 * class of reported bugs.
 */
public enum MalformedPacketKind {
    /** Tokens whose count of retransmit requests differs from the requests that they contain (CVE-2025-30472). */
    TOKENS,
    /** Joins that claim longer lists than they contain, so that the length calculation overflows (CVE-2026-35092). */
    JOINS,
    /** Commit tokens with more or fewer members than entries, or with an index beyond their end (CVE-2026-35091). */
    COMMITS,
    /** Fragments that contradict each other about the number of fragments and their lengths. */
    FRAGMENTS,
    /** Packets for links that do not exist (corosync#506). */
    LINKS,
    /**
     * Datagrams shorter than the overhead of authentication and encryption (CVE-2018-1084), and packets shorter than
     * their header.
     */
    STUBS
}
