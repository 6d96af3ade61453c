package org.quorate.ha.daemons.address;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.base.IpAddress;
import org.quorate.host.Subprocess;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;

/** Adds addresses to this machine's interfaces, finds them and removes them. The guard uses this class too, so it must stay small. */
final class FloatingAddresses {
    private static final Duration COMMAND_TIME = Duration.ofSeconds(10);

    private FloatingAddresses() {}

    /** Returns whether any interface has the address. This starts no process. */
    static boolean isPresent(String address) throws IOException {
        return !find(parse(address)).isEmpty();
    }

    /**
     * Removes the address from every interface that has it.
     *
     * @throws IOException if the address may still be there
     */
    static void remove(String address) throws IOException {
        IpAddress parsed = parse(address);
        for (InterfaceAddress each : find(parsed)) {
            try {
                ip(List.of("del", parsed + "/" + each.prefixLength(), "dev", each.device()));
            } catch (IOException e) {
                // The manager and the guard may remove the address at the same time.
                if (find(parsed).contains(each)) {
                    throw e;
                }
            }
        }
        if (isPresent(address)) {
            throw new IOException("the address " + address + " has been added again during its removal");
        }
    }

    /**
     * Adds the address without a subnet, so that the node does not use it as the source of its own connections. An IPv6 address is
     * deprecated for the same reason, and skips the duplicate address detection, which would delay the failover.
     */
    static void add(IpAddress address, String device) throws IOException {
        ip(
                address.isV6()
                        ? List.of("add", address + "/128", "dev", device, "nodad", "preferred_lft", "0")
                        : List.of("add", address + "/32", "dev", device));
    }

    static List<InterfaceAddress> find(IpAddress address) throws IOException {
        return NetworkInterfaces.addresses().stream()
                .filter(each -> each.address().isSameAddress(address))
                .toList();
    }

    static IpAddress parse(String address) throws IOException {
        IpAddress parsed = IpAddress.parse(address);
        if (parsed == null) {
            throw new IOException("'" + address + "' is not an IPv4 or IPv6 address");
        }
        return parsed;
    }

    private static void ip(List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of("ip", "address"));
        words.addAll(arguments);
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(words), new byte[0], COMMAND_TIME);
        if (result.status() != 0) {
            throw new IOException("'" + String.join(" ", words) + "' failed: "
                    + result.errors().replace('\n', ' '));
        }
    }
}
