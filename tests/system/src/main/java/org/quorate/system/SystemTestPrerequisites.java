package org.quorate.system;

import java.util.Optional;

/** Checks that the machine has what the system tests need. Otherwise the tests are skipped with the reason. */
public final class SystemTestPrerequisites {
    private SystemTestPrerequisites() {}

    /** Returns why the tests cannot run here, or nothing if they can. */
    public static Optional<String> missing() {
        if (!ExternalCommand.of("id", "-u").output().trim().equals("0")) {
            return Optional.of("interop needs root for network namespaces");
        }
        for (String program :
                new String[] {"corosync", "corosync-quorumtool", "ip", "nft", "tcpdump", "unshare", "nsenter", "gcc"}) {
            if (!ExternalCommand.of("sh", "-c", "command -v " + program).run().succeeded()) {
                return Optional.of("interop needs " + program);
            }
        }
        ExternalCommand.Outcome namespaces =
                ExternalCommand.of("unshare", "-n", "-m", "true").run();
        return namespaces.succeeded()
                ? Optional.empty()
                : Optional.of("interop needs namespaces: " + namespaces.stderr().trim());
    }
}
