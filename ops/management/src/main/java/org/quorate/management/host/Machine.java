package org.quorate.management.host;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.host.LocalMachine;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.Interfaces;
import org.quorate.posix.net.NameResolver;

/** The machine's name, its addresses, and where its cluster keeps things. */
public final class ThisMachine {
    public static final Path AUTHKEY = Path.of("/etc/corosync/authkey");
    public static final Path COROSYNC_CONF = Path.of("/etc/corosync/corosync.conf");
    public static final Path STATE = Path.of("/var/lib/pve-cluster");
    /** Gone after a reboot. */
    public static final Path RUN = Path.of("/run/pve-cluster");

    private ThisMachine() {}

    public static String name() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip().split("\\.", 2)[0];
    }

    /** What the name stands for, as {@code pmxcfs} takes it (spec 70 §3.9). */
    public static IpAddress address() throws IOException {
        String name = name();
        Optional<IpAddress> address = addressOf(name);
        if (address.isEmpty()) {
            throw new Refusal("the name '" + name + "' resolves to no address that other machines can reach\n"
                    + hostsAdvice(name));
        }
        return address.get();
    }

    public static Optional<IpAddress> addressOf(String name) {
        return NameResolver.resolve(name).stream()
                .filter(address -> !inet(address).isLoopbackAddress())
                .findFirst();
    }

    /** Which line of /etc/hosts to change so that a name means this machine. */
    public static String hostsAdvice(String name) throws IOException {
        String right = interfaces().stream()
                .map(InterfaceAddress::address)
                .filter(address ->
                        !inet(address).isLoopbackAddress() && !inet(address).isLinkLocalAddress())
                .map(IpAddress::toString)
                .findFirst()
                .orElse("ADDRESS");
        List<String> lines = Files.readAllLines(Path.of("/etc/hosts"), StandardCharsets.ISO_8859_1);
        for (int i = 0; i < lines.size(); i++) {
            List<String> words =
                    List.of(lines.get(i).replaceFirst("#.*", "").strip().split("\\s+"));
            if (words.contains(name) && !words.contains("localhost")) {
                return "In line " + (i + 1) + " of /etc/hosts replace " + words.getFirst()
                        + " by this machine's address, such as " + right;
            }
        }
        return "Add a line with this machine's address to /etc/hosts, such as: " + right + ' ' + name;
    }

    /** IPv4 first, as in the clusters that pvecm makes (spec 70 §2.7). */
    public static Optional<IpAddress> resolve(String host) {
        return NameResolver.resolve(host).stream().min(Comparator.comparing(IpAddress::isV6));
    }

    public static List<InterfaceAddress> interfaces() throws IOException {
        return Interfaces.addresses();
    }

    public static Optional<InterfaceAddress> interfaceWith(IpAddress address) throws IOException {
        return interfaces().stream()
                .filter(local -> local.address().isSameAddress(address))
                .findFirst();
    }

    /** Why this machine cannot be a node with its own address and these links (spec 70 §1.4.1). */
    public static List<String> addressErrors(Map<Integer, String> links, Operator operator) throws IOException {
        List<String> errors = new ArrayList<>();
        IpAddress own = address();
        if (interfaceWith(own).isEmpty()) {
            errors.add("local node address: cannot use IP '" + own + "', not found on local node!"
                    + (operator.wantsClassic() ? "" : "\n  " + hostsAdvice(name())));
        }
        for (var link : links.entrySet()) {
            IpAddress address = resolve(link.getValue()).orElse(null);
            String label = "link" + link.getKey() + ": cannot use ";
            if (address == null) {
                errors.add(label + "'" + link.getValue() + "': it resolves to no address");
            } else if (inet(address).isLoopbackAddress()) {
                errors.add(label + "IP '" + address + "', no other machine can reach it");
            } else if (interfaceWith(address).isEmpty()) {
                errors.add(label + "IP '" + address + "', not found on local node!");
            }
        }
        return errors;
    }

    public static InetAddress inet(IpAddress address) {
        try {
            return address.scopeId() == 0
                    ? InetAddress.getByAddress(address.toBytes())
                    : Inet6Address.getByAddress(null, address.toBytes(), address.scopeId());
        } catch (UnknownHostException wrongLength) {
            throw new IllegalArgumentException(wrongLength);
        }
    }

    /** A file as this machine's engine would read it at its start. */
    public static ClusterConfiguration configuration(Path file) throws Refusal {
        return switch (ConfigurationReader.read(file.toString(), new LocalMachine("/", null))) {
            case ConfigurationResult.Accepted accepted ->
                accepted.configuration().cluster();
            case ConfigurationResult.Refused refused ->
                throw new Refusal("no node would start with this corosync.conf: " + refused.text());
        };
    }

    /** The same of a file that is not written yet. */
    public static ClusterConfiguration configuration(ClusterConf conf) throws IOException {
        Path file = Files.createTempFile(RUN, "corosync", ".conf");
        try {
            return configuration(Files.write(file, conf.toBytes()));
        } finally {
            Files.delete(file);
        }
    }

    /** Whether Proxmox's own service for port 8006 is installed. */
    public static boolean hasPveproxy() {
        return Files.exists(Path.of("/usr/bin/pveproxy"));
    }
}
