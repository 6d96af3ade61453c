package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The network namespace that serves as the host of one node. Interface {@code ethL} is link L. */
final class TestNetworkNamespace {
    private final String name;
    private final int number;
    private final int links;

    TestNetworkNamespace(String name, int number, int links) {
        this.name = name;
        this.number = number;
        this.links = links;
    }

    int number() {
        return number;
    }

    static String address(int number, int link) {
        return "10.77." + link + "." + number;
    }

    /**
     * Returns a link-local address. This is the most demanding kind, because a socket must also know the interface.
     * corosync assumes the machine's second interface, which here is that of link 0.
     */
    static String ipv6Address(int number, int link) {
        return "fe80::77:" + link + ":" + Integer.toHexString(number);
    }

    /** Gives every link an IPv6 address that can be used at once. */
    void addIpv6() {
        for (int link = 0; link < links; link++) {
            ExternalCommand.of(
                            "ip",
                            "-n",
                            name,
                            "addr",
                            "add",
                            ipv6Address(number, link) + "/64",
                            "dev",
                            "eth" + link,
                            "nodad")
                    .output();
        }
    }

    String address(int link) {
        return address(number, link);
    }

    void create() {
        ExternalCommand.of("ip", "netns", "add", name).output();
        ExternalCommand.of("ip", "-n", name, "link", "set", "lo", "up").output();
    }

    void attach(int link, String hostSide, String bridge) {
        String device = "eth" + link;
        // The host side has a large MTU, so that only the nodes' ends of the link limit the packet size.
        String whole = "link add " + hostSide + " mtu 9000 type veth peer name " + device + " mtu 1500 netns " + name;
        ExternalCommand.of(Stream.concat(Stream.of("ip"), Stream.of(whole.split(" ")))
                        .toArray(String[]::new))
                .output();
        ExternalCommand.of("ip", "link", "set", hostSide, "master", bridge, "up")
                .output();
        ExternalCommand.of("ip", "-n", name, "addr", "add", address(link) + "/24", "dev", device)
                .output();
        ExternalCommand.of("ip", "-n", name, "link", "set", device, "up").output();
    }

    String hardwareAddress(int link) {
        return command("cat", "/sys/class/net/eth" + link + "/address").output().trim();
    }

    void setHardwareAddress(int link, String address) {
        ExternalCommand.of("ip", "-n", name, "link", "set", "eth" + link, "address", address)
                .output();
    }

    void delete() {
        ExternalCommand.of("ip", "netns", "del", name).run();
    }

    List<String> inside(List<String> words) {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", name));
        all.addAll(words);
        return all;
    }

    ExternalCommand command(String... words) {
        return new ExternalCommand(inside(Arrays.asList(words)));
    }

    void setMtu(int link, int bytes) {
        ExternalCommand.of("ip", "-n", name, "link", "set", "eth" + link, "mtu", Integer.toString(bytes))
                .output();
    }

    /** Replaces the filter for incoming packets with these nft rules. An empty list lets everything through. */
    void filterInput(List<String> rules) {
        ExternalCommand.Outcome gone =
                command("nft", "delete", "table", "inet", "faults").run();
        if (rules.isEmpty()) {
            return;
        }
        String text = "table inet faults {\n chain input {\n  type filter hook input priority 0;\n  "
                + String.join("\n  ", rules) + "\n }\n}\n";
        try {
            Path file = Files.createTempFile("quorate-interop", ".nft");
            try {
                Files.writeString(file, text);
                ExternalCommand.Outcome outcome =
                        command("nft", "-f", file.toString()).run();
                if (!outcome.succeeded()) {
                    throw new IllegalStateException("nft refused " + text + ": " + outcome.stderr() + gone.stderr());
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int links() {
        return links;
    }

    @Override
    public String toString() {
        return name;
    }
}
