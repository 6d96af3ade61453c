package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.Programs;
import org.quorate.management.host.RingEngine;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.Secrets;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.daemons.certificates.Enrolment;
import org.quorate.qdevice.daemons.certificates.NodeStore;
import org.quorate.qdevice.daemons.certificates.NssStore;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;

/** A quorum device that was set up by invitation. Its certificates are in the tree, and each node makes its stores and its service follow them. */
public final class DeviceShare {
    static final Path HOME = Path.of("/etc/corosync/qdevice");

    static final Path SHARED = EtcPve.PRIVATE.resolve("qdevice");
    private static final String UNIT = "corosync-qdevice";

    /** Has a hash of what this node has followed. It is written last, so that work which was cut short is done again. */
    private static final Path FOLLOWED = HOME.resolve("from-cluster");

    private DeviceShare() {}

    private static Path authority(int server) {
        return SHARED.resolve("authority" + (server + 1) + ".der");
    }

    private static Path identity(int server) {
        return SHARED.resolve("cluster" + (server + 1) + ".p12");
    }

    static boolean isInTree() {
        return Files.exists(identity(0));
    }

    static void dropFromTree() throws IOException {
        FileTrees.delete(SHARED);
    }

    static void enrol(QnetdInvitation invitation, int server) throws IOException {
        Path work = Files.createTempDirectory(ThisMachine.RUN, "qdevice");
        try {
            EtcPve.write(authority(server), Enrolment.redeem(invitation, new NodeStore(new NssStore(work))));
            EtcPve.write(identity(server), Files.readAllBytes(work.resolve(NodeStore.IDENTITY)));
        } catch (IOException e) {
            throw new Refusal("no certificate from qnetd " + invitation.server() + ": " + e.getMessage());
        } finally {
            FileTrees.delete(work);
        }
    }

    /** How many servers this node is to have stores for; nothing while that is not sure. */
    private static OptionalInt servers() throws IOException {
        ClusterConf own =
                ClusterConf.parse(ThisMachine.COROSYNC_CONF.toString(), FileTrees.bytes(ThisMachine.COROSYNC_CONF));
        if (!own.hasQuorumDevice()) {
            return OptionalInt.of(0);
        }
        // a node that has been off gets the file before the tree
        boolean isReady = isInTree() && EtcPve.conf().version() == own.version();
        return isReady
                ? OptionalInt.of(own.hasSecondServer() && Files.exists(identity(1)) ? 2 : 1)
                : OptionalInt.empty();
    }

    private static String hash(int servers) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int server = 0; server < servers; server++) {
            lines.append(Secrets.sha256(Files.readAllBytes(identity(server)))).append('\n');
        }
        return lines.toString();
    }

    public static boolean isBehind() throws IOException {
        OptionalInt servers = servers();
        return servers.isPresent() && !hash(servers.getAsInt()).equals(FileTrees.text(FOLLOWED));
    }

    /** For who has the {@link MachineLock}. */
    public static void follow(Operator operator) throws IOException {
        if (!isBehind()) {
            return;
        }
        int servers = servers().orElseThrow();
        if (servers == 0) {
            switchOff();
            return;
        }
        // the device reads the engine's map, not the file
        if (RingEngine.version() < EtcPve.conf().version()) {
            return;
        }
        operator.tell("starting the QDevice on node '" + ThisMachine.name() + "'");
        String hash = hash(servers);
        for (int server = 0; server < servers; server++) {
            NodeStore node = NodeStore.of(AdvancedSettings.ofDevice(), server);
            FileTrees.delete(node.store().directory());
            node.create(Files.readAllBytes(authority(server)), _ -> {});
            node.adopt(identity(server));
        }
        Programs.must("systemctl", "enable", UNIT);
        Programs.must("systemctl", "restart", "--no-block", UNIT);
        FileTrees.replace(FOLLOWED, hash, "rw-r--r--");
    }

    /** However it was set up. */
    static void switchOff() throws IOException {
        if (Files.exists(HOME)) {
            Programs.must("systemctl", "disable", "--now", UNIT);
            FileTrees.delete(HOME);
        }
    }
}
