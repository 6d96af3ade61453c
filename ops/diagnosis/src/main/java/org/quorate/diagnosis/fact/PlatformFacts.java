package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * What decides whether Quorate can be installed and started on a node.
 *
 * @param system the ID and the VERSION_ID of os-release, such as {@code debian 12}
 * @param corosyncLibrary the version of the package libcorosync-common4; empty if it is not installed
 * @param lockspaces the active lockspaces of dlm
 * @param configErrors why Quorate's daemon or QDevice would not start with corosync.conf, each with its fix
 */
public record PlatformFacts(
        boolean hasQuorate,
        String system,
        boolean hasSystemd,
        boolean hasFuse,
        String corosyncLibrary,
        List<String> lockspaces,
        List<String> configErrors) {}
