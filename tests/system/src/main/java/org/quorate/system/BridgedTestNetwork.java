package org.quorate.system;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The links of one cluster. Each link is a bridge without an address on the host. Every name contains the pid of this
 * process, so that test runs do not collide and the leftovers of a crashed run can be recognized and removed. It also
 * contains a letter, so that the clusters of one run do not collide either.
 */
final class BridgedTestNetwork implements AutoCloseable {
    static final String NAMESPACE_PREFIX = "qit";
    private static final String BRIDGE_PREFIX = "qb";
    private static final String VETH_PREFIX = "qv";

    private static final AtomicInteger NETWORKS = new AtomicInteger();
    private static final int LETTERS = 26;

    private final String owner =
            ProcessHandle.current().pid() + Character.toString('a' + NETWORKS.getAndIncrement() % LETTERS);
    private final List<String> bridges = new ArrayList<>();
    private final List<TestNetworkNamespace> namespaces = new ArrayList<>();

    private BridgedTestNetwork() {}

    static BridgedTestNetwork withLinks(int links) {
        removeLeftovers();
        BridgedTestNetwork network = new BridgedTestNetwork();
        for (int link = 0; link < links; link++) {
            String bridge = BRIDGE_PREFIX + network.owner + link;
            ExternalCommand.of("ip", "link", "add", bridge, "type", "bridge").output();
            network.bridges.add(bridge);
            ExternalCommand.of("ip", "link", "set", bridge, "up").output();
        }
        return network;
    }

    int links() {
        return bridges.size();
    }

    /**
     * Creates the namespace of node {@code number}, with one interface per link and the addresses 10.77.link.number/24.
     */
    TestNetworkNamespace addNamespace(int number) {
        TestNetworkNamespace namespace = new TestNetworkNamespace(NAMESPACE_PREFIX + owner + number, number, links());
        namespaces.add(namespace);
        namespace.create();
        for (int link = 0; link < links(); link++) {
            namespace.attach(link, vethName(number, link), bridges.get(link));
        }
        return namespace;
    }

    /** Returns the name of the interface that connects a node to the bridge of a link. */
    String vethName(int number, int link) {
        return VETH_PREFIX + owner + number + "l" + link;
    }

    /**
     * Takes a node's link down on the bridge side, like a pulled cable: the interface in the namespace loses its
     * carrier.
     */
    void unplug(TestNetworkNamespace namespace, int link) {
        ExternalCommand.of("ip", "link", "set", vethName(namespace.number(), link), "down")
                .output();
    }

    void plug(TestNetworkNamespace namespace, int link) {
        ExternalCommand.of("ip", "link", "set", vethName(namespace.number(), link), "up")
                .output();
    }

    /**
     * Replaces an interface with a new one that has the same name and addresses, as a restart of the machine's network
     * does.
     */
    void replaceInterface(TestNetworkNamespace namespace, int link) {
        String veth = vethName(namespace.number(), link);
        String hardwareAddress = namespace.hardwareAddress(link);
        ExternalCommand.of("ip", "link", "del", veth).output();
        namespace.attach(link, veth, bridges.get(link));
        namespace.setHardwareAddress(link, hardwareAddress);
    }

    @Override
    public void close() {
        for (TestNetworkNamespace namespace : namespaces) {
            for (int link = 0; link < links(); link++) {
                ExternalCommand.of("ip", "link", "del", vethName(namespace.number(), link))
                        .run();
            }
            namespace.delete();
        }
        namespaces.clear();
        for (String bridge : bridges) {
            ExternalCommand.of("ip", "link", "del", bridge).run();
        }
        bridges.clear();
    }

    /** Kills the processes in namespaces whose owner has exited, and removes those namespaces and their interfaces. */
    private static void removeLeftovers() {
        for (String line :
                ExternalCommand.of("ip", "netns", "list").output().lines().toList()) {
            String name = line.split(" ")[0];
            if (isOrphan(name, NAMESPACE_PREFIX)) {
                for (String pid : ExternalCommand.of("ip", "netns", "pids", name)
                        .run()
                        .stdout()
                        .lines()
                        .toList()) {
                    ProcessHandle.of(Long.parseLong(pid.trim())).ifPresent(ProcessHandle::destroyForcibly);
                }
                ExternalCommand.of("ip", "netns", "del", name).run();
            }
        }
        for (String line :
                ExternalCommand.of("ip", "-o", "link", "show").output().lines().toList()) {
            String[] words = line.split(": ");
            String name = words.length > 1 ? words[1].split("@")[0] : "";
            if (isOrphan(name, BRIDGE_PREFIX) || isOrphan(name, VETH_PREFIX)) {
                ExternalCommand.of("ip", "link", "del", name).run();
            }
        }
    }

    /** Returns whether the name consists of the prefix, the pid of a process that has exited, and anything else. */
    static boolean isOrphan(String name, String prefix) {
        if (!name.startsWith(prefix)) {
            return false;
        }
        int end = prefix.length();
        while (end < name.length() && Character.isDigit(name.charAt(end))) {
            end++;
        }
        if (end == prefix.length()) {
            return false;
        }
        return ProcessHandle.of(Long.parseLong(name.substring(prefix.length(), end)))
                .isEmpty();
    }
}
