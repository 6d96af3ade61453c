package org.quorate.ha.daemons.address;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the state of network interfaces from sysfs. Unlike the JDK, that also shows an interface without an address.
 *
 * @param directory normally {@code /sys/class/net}
 */
record LinkStates(Path directory) {
    private static final int IFF_UP = 0x1;

    /** The operational states for which Linux sets IFF_RUNNING. */
    private static final Set<String> RUNNING = Set.of("up", "unknown");

    /** Returns why the interface cannot carry traffic. */
    Optional<String> problem(String device) throws IOException {
        if (!Files.isDirectory(directory.resolve(device))) {
            return Optional.of("the interface " + device + " does not exist");
        }
        // The carrier of an interface that is down cannot be read.
        if (!isUp(device)) {
            return Optional.of("the interface " + device + " is down");
        }
        // The operational state can lag a second behind the carrier.
        return read(device, "carrier").equals("1") && RUNNING.contains(read(device, "operstate"))
                ? Optional.empty()
                : Optional.of("the interface " + device + " has no carrier");
    }

    /** Returns whether the interface is administratively up, and throws if it does not exist. */
    boolean isUp(String device) throws IOException {
        return (Integer.decode(read(device, "flags")) & IFF_UP) != 0;
    }

    private String read(String device, String attribute) throws IOException {
        return Files.readString(directory.resolve(device).resolve(attribute)).strip();
    }
}
