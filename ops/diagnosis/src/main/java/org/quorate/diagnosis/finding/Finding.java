package org.quorate.diagnosis.finding;

import java.util.List;

/**
 * One thing that is wrong. All texts are one printable line each.
 *
 * @param code stable, such as {@code QR-LINK-003}
 * @param node where the trouble is, unsigned; 0 for the cluster
 * @param headline what is wrong
 * @param evidence why we think so
 * @param advice what to do, in words
 * @param command for root's shell on the node that has asked; empty if hands are needed
 */
public record Finding(
        String code,
        Severity severity,
        Stage stage,
        long node,
        String headline,
        List<String> evidence,
        String advice,
        String command) {}
