package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.Secrets;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.QdeviceCertificates;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;

/**
 * Keeps a node in sync with a QDevice that was set up with a join token. The certificates are stored in {@code /etc/pve},
 * and each node updates its NSS stores and its corosync-qdevice service to match them.
 */
public final class QdeviceCertificateSync {
    static final Path HOME = StandardPaths.QDEVICE_HOME;

    static final Path SHARED = EtcPve.PRIVATE.resolve("qdevice");

    /** The command that makes the unit's link and the certificate stores durable. systemctl syncs nothing. */
    static final String SYNC = "sync -f /etc /etc/corosync";

    private static final String UNIT = "corosync-qdevice";

    /**
     * A file with the hashes of the certificates that this node has installed. It is written last, so that interrupted
     * work is repeated.
     */
    private static final Path FOLLOWED = HOME.resolve("from-cluster");

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;

    /** The last corosync.conf that had no QDevice, which a caller that polls need not parse again. */
    private byte[] confWithoutDevice = {};

    public QdeviceCertificateSync(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
    }

    private static Path authority(int server) {
        return SHARED.resolve("authority" + (server + 1) + ".der");
    }

    private static Path identity(int server) {
        return SHARED.resolve("cluster" + (server + 1) + ".p12");
    }

    boolean isInTree() throws IOException {
        return files.exists(identity(0));
    }

    void dropFromTree() throws IOException {
        files.deleteTree(SHARED);
    }

    void enrol(QnetdInvitation invitation, int server) throws IOException {
        try {
            QdeviceCertificates.Credentials credentials =
                    managedHost.deviceCertificates().redeem(invitation);
            etcPve.write(authority(server), credentials.authority());
            etcPve.write(identity(server), credentials.identity());
        } catch (IOException e) {
            throw new OperationException(
                    "cannot get a certificate from qnetd " + invitation.server() + ": " + e.getMessage());
        }
    }

    /**
     * Returns the number of qnetd servers for which this node needs a certificate store, or nothing while that is not
     * known.
     */
    private OptionalInt servers() throws IOException {
        byte[] content = files.bytes(StandardPaths.COROSYNC_CONF);
        if (Arrays.equals(content, confWithoutDevice)) {
            return OptionalInt.of(0);
        }
        EditableCorosyncConf own = EditableCorosyncConf.parse(StandardPaths.COROSYNC_CONF.toString(), content);
        if (!own.hasQuorumDevice()) {
            confWithoutDevice = content;
            return OptionalInt.of(0);
        }
        // A node that was offline receives corosync.conf before the rest of /etc/pve.
        boolean isReady = isInTree() && etcPve.conf().version() == own.version();
        return isReady
                ? OptionalInt.of(own.hasSecondServer() && files.exists(identity(1)) ? 2 : 1)
                : OptionalInt.empty();
    }

    private String hash(int servers) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int server = 0; server < servers; server++) {
            lines.append(Secrets.sha256(files.read(identity(server)))).append('\n');
        }
        return lines.toString();
    }

    public boolean isBehind() throws IOException {
        OptionalInt servers = servers();
        return servers.isPresent() && !hash(servers.getAsInt()).equals(files.text(FOLLOWED));
    }

    /**
     * Installs or removes the QDevice on this node to match the cluster. The caller must hold the {@link LocalOperationLock}.
     */
    public void follow(OperatorConsole operator) throws IOException {
        if (!isBehind()) {
            return;
        }
        int servers = servers().orElseThrow();
        if (servers == 0) {
            switchOff();
            return;
        }
        // The QDevice reads its settings from cmap, not from the file, so corosync must have reloaded first.
        if (managedHost.ring().version() < etcPve.conf().version()) {
            return;
        }
        operator.print("starting the QDevice on node '" + managedHost.name() + "'");
        String hash = hash(servers);
        for (int server = 0; server < servers; server++) {
            managedHost.deviceCertificates().install(server, files.read(authority(server)), identity(server));
        }
        managedHost.programs().must("systemctl", "enable", UNIT);
        managedHost.programs().must(SYNC.split(" "));
        managedHost.programs().must("systemctl", "restart", "--no-block", UNIT);
        files.replace(FOLLOWED, hash, "rw-r--r--");
    }

    /** Stops the QDevice and deletes its certificate stores, regardless of how it was set up. */
    void switchOff() throws IOException {
        if (files.exists(HOME)) {
            managedHost.programs().must("systemctl", "disable", "--now", UNIT);
            managedHost.programs().must(SYNC.split(" "));
            files.deleteTree(HOME);
        }
    }
}
