package org.quorate.host;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.quorate.posix.net.LinkState;
import org.quorate.posix.net.NetworkInterfaces;

/** The states of this machine's network interfaces at one time. */
public record LinkStates(Map<String, LinkState> byDevice) {
    public static LinkStates read() throws IOException {
        return new LinkStates(NetworkInterfaces.linkStates());
    }

    /** Returns why the interface cannot carry traffic. */
    public Optional<String> problem(String device) {
        return switch (byDevice.get(device)) {
            case null -> Optional.of("the interface " + device + " does not exist");
            case DOWN -> Optional.of("the interface " + device + " is down");
            case NO_CARRIER -> Optional.of("the interface " + device + " has no carrier");
            case RUNNING -> Optional.empty();
        };
    }

    /** Returns whether the interface exists and is administratively up. */
    public boolean isUp(String device) {
        return byDevice.getOrDefault(device, LinkState.DOWN) != LinkState.DOWN;
    }
}
