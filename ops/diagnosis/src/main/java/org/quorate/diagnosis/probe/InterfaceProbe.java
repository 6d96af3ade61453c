package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;

/**
 * Reads the machine's network interfaces. It does not list them from /sys, which in a container may show those of the
 * host.
 */
final class InterfaceProbe {
    private static final Path NET = Path.of("/sys/class/net");
    private static final Pattern GUEST = Pattern.compile("(tap|veth|fwpr|fwln|fwbr|vnet).*");
    private static final Pattern SHAPER = Pattern.compile("(?m)^qdisc (tbf|htb|netem) \\S+ dev (\\S+) root");
    private static final Pattern LISTED = Pattern.compile("(?m)^ *([^\\s:]+):");

    private InterfaceProbe() {}

    /** Returns the interfaces, except those of guests. An interface without any address counts as down. */
    static List<InterfaceFacts> read() throws IOException {
        List<InterfaceAddress> all = NetworkInterfaces.addresses();
        List<String> wireless = listed("wireless");
        List<InterfaceFacts> adapters = new ArrayList<>();
        for (String name : listed("dev")) {
            List<InterfaceAddress> own = all.stream()
                    .filter(each -> each.interfaceName().split(":")[0].equals(name))
                    .toList();
            Map<String, Integer> addresses = new TreeMap<>();
            own.forEach(each -> addresses.put(ConfigFileProbe.numeric(each.address()), each.prefixLength()));
            if (GUEST.matcher(name).matches()
                    && addresses.keySet().stream().allMatch(each -> each.startsWith("fe80"))) {
                continue;
            }
            // What Java calls "up" is "up and running" in the kernel.
            NetworkInterface running = own.isEmpty() ? null : NetworkInterface.getByName(name);
            adapters.add(new InterfaceFacts(
                    name,
                    own.stream().anyMatch(InterfaceAddress::isUp),
                    running != null && running.isUp(),
                    own.isEmpty() ? 0 : own.getFirst().mtuBytes(),
                    addresses,
                    wireless.contains(name),
                    ProcAndSysFiles.names(NET.resolve(name, "brif")).stream()
                            .filter(GUEST.asMatchPredicate())
                            .toList(),
                    ""));
        }
        return adapters;
    }

    static boolean isOfGuest(String name) {
        return GUEST.matcher(name).matches();
    }

    private static List<String> listed(String file) {
        return LISTED.matcher(ProcAndSysFiles.text(Path.of("/proc/self/net", file)))
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    static List<InterfaceFacts> withShapers(List<InterfaceFacts> adapters, ProbeDeadline probeDeadline)
            throws IOException {
        Map<String, String> shapers = new HashMap<>();
        if (ProbeSubprocess.exists("tc")) {
            SHAPER.matcher(ProbeSubprocess.output(probeDeadline, "tc", "qdisc", "show"))
                    .results()
                    .forEach(line -> shapers.put(line.group(2), line.group(1)));
        }
        return adapters.stream()
                .map(each -> new InterfaceFacts(
                        each.name(),
                        each.up(),
                        each.carrier(),
                        each.mtu(),
                        each.addresses(),
                        each.wireless(),
                        each.guests(),
                        shapers.getOrDefault(each.name(), "")))
                .toList();
    }
}
