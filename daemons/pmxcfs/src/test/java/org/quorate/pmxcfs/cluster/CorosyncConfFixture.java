package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Builds {@code corosync.conf} texts for the three nodes n1, n2 and n3. */
record CorosyncConfFixture(int version, String totem, int port, String nodes) {
    static final CorosyncConfFixture GOOD = new CorosyncConfFixture(1, "", 5405, node(1) + node(2) + node(3));

    static String node(int id) {
        return "  node {\n    name: n%1$d\n    nodeid: %1$d\n    ring0_addr: 10.77.0.%1$d\n  }\n".formatted(id);
    }

    CorosyncConfFixture withVersion(int other) {
        return new CorosyncConfFixture(other, totem, port, nodes);
    }

    /** Returns a copy with these lines in the totem section. */
    CorosyncConfFixture with(String lines) {
        return new CorosyncConfFixture(version, lines, port, nodes);
    }

    CorosyncConfFixture withPort(int other) {
        return new CorosyncConfFixture(version, totem, other, nodes);
    }

    CorosyncConfFixture withNodes(String others) {
        return new CorosyncConfFixture(version, totem, port, others);
    }

    byte[] bytes() {
        return ("totem {\n  version: 2\n  cluster_name: c\n  config_version: " + version + "\n" + totem
                        + "  interface {\n    linknumber: 0\n    mcastport: " + port + "\n  }\n}\nnodelist {\n" + nodes
                        + "}\nquorum {\n  provider: corosync_votequorum\n}\n")
                .getBytes(UTF_8);
    }

    CorosyncConfRevision candidate() {
        return new CorosyncConfRevision(bytes());
    }
}
