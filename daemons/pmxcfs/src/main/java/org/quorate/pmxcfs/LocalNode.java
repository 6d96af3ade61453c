package org.quorate.pmxcfs;

import java.io.IOException;
import org.quorate.base.IpAddress;
import org.quorate.host.HostName;

/**
 * This node among the nodes.
 *
 * @param name by which others know it
 * @param address by which others may reach it
 */
record LocalNode(String name, String address) {
    /** As the options say, else as the machine is called (spec 60 §1.3). */
    static LocalNode of(PmxcfsOptions options) throws StartFailure {
        String name = options.nodeName() == null ? machine() : options.nodeName();
        return new LocalNode(name, options.nodeAddress() == null ? resolved(name) : options.nodeAddress());
    }

    private static String machine() throws StartFailure {
        try {
            return HostName.shortName();
        } catch (IOException e) {
            throw new StartFailure("Unable to read local node name", e);
        }
    }

    private static String resolved(String name) throws StartFailure {
        return HostName.addressOf(name)
                .map(IpAddress::toString)
                .orElseThrow(() -> new StartFailure("Unable to resolve node name '" + name
                        + "' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?"));
    }
}
