package org.quorate.diagnosis.fact;

import java.util.Map;

/**
 * corosync.conf as it is on the disk.
 *
 * @param settings none if the file cannot be parsed
 * @param refusal why no engine starts with it here; empty if one does
 * @param resolved each address of the node list with the numeric one that it stands for here; empty text for none
 * @param keyFingerprint tells equal keys from others, and nothing else; empty if no key is used or it cannot be read
 */
public record Conf(
        String file,
        long changedMs,
        Settings settings,
        String refusal,
        Map<String, String> resolved,
        String keyFingerprint) {}
