package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.Interfaces;

/** The machine's network interfaces. */
final class AdapterSource {
    private static final Path NET = Path.of("/sys/class/net");
    private static final Pattern GUEST = Pattern.compile("(tap|veth|fwpr|fwln|fwbr|vnet).*");
    private static final Pattern SHAPER = Pattern.compile("(?m)^qdisc (tbf|htb|netem) \\S+ dev (\\S+) root");
    private static final int IFF_UP = 1;

    private AdapterSource() {}

    /** Without ports of bridges and bonds, and without those of guests. */
    static List<Adapter> read() throws IOException {
        List<InterfaceAddress> all = Interfaces.addresses();
        List<Adapter> adapters = new ArrayList<>();
        for (String name : KernelFiles.names(NET)) {
            Path directory = NET.resolve(name);
            Map<String, Integer> addresses = new TreeMap<>();
            all.stream()
                    .filter(each -> each.interfaceName().split(":")[0].equals(name))
                    .forEach(each -> addresses.put(ConfSource.numeric(each.address()), each.prefixLength()));
            String flags = KernelFiles.text(directory.resolve("flags"));
            String mtu = KernelFiles.text(directory.resolve("mtu"));
            boolean isPort = Files.exists(directory.resolve("master")) || GUEST.matcher(name).matches();
            if (!flags.isEmpty() && !mtu.isEmpty() && !(isPort && addresses.keySet().stream().allMatch(each -> each.startsWith("fe80")))) {
                adapters.add(new Adapter(
                        name,
                        (Integer.decode(flags) & IFF_UP) != 0,
                        KernelFiles.text(directory.resolve("carrier")).equals("1"),
                        Integer.parseInt(mtu),
                        addresses,
                        Files.exists(directory.resolve("wireless")),
                        KernelFiles.names(directory.resolve("brif")).stream().filter(GUEST.asMatchPredicate()).toList(),
                        ""));
            }
        }
        return adapters;
    }

    static List<Adapter> withShapers(List<Adapter> adapters, Budget budget) throws IOException {
        Map<String, String> shapers = new HashMap<>();
        if (Tool.exists("tc")) {
            SHAPER.matcher(Tool.output(budget, "tc", "qdisc", "show")).results().forEach(line -> shapers.put(line.group(2), line.group(1)));
        }
        return adapters.stream()
                .map(each -> new Adapter(
                        each.name(), each.up(), each.carrier(), each.mtu(), each.addresses(), each.wireless(), each.guests(), shapers.getOrDefault(each.name(), "")))
                .toList();
    }
}
