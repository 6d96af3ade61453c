package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.quorate.clusterfs.tree.ObservedFiles;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.Durability;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.spi.FileAccess;

/**
 * Generates the files that a member needs in {@code /etc/pve} (spec 70 §1.5 steps 7 and 8, §1.9). The caller must hold
 * the {@link LocalOperationLock}.
 */
public final class NodeFileGenerator {
    private static final Path SCHEDULE = EtcPve.ROOT.resolve("vzdump.cron");
    private static final Path CRON = Path.of("/etc/cron.d/vzdump");

    private final ManagedHost managedHost;
    private final FileAccess files;

    public NodeFileGenerator(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /**
     * Updates the certificates, the ssh keys and the vzdump schedule.
     *
     * @param keys ssh public keys to authorize in addition to the current ones
     */
    public void update(boolean newCertificate, String keys, OperatorConsole operator) throws IOException {
        update(newCertificate, keys, Durability.REQUIRED, operator);
    }

    /** Does the same, with the durability of the sync that precedes the linking of root's authorized keys. */
    public void update(boolean newCertificate, String keys, Durability durability, OperatorConsole operator)
            throws IOException {
        operator.print("(re)generate node files");
        if (newCertificate) {
            operator.print("generate new node certificate");
        }
        new ClusterCertificates(managedHost).update(newCertificate, operator);
        QuorateNodes.add(managedHost);
        operator.print("merge authorized SSH keys");
        new SshKeys(managedHost).share(keys, durability, operator);
        new SshKeys(managedHost).publishHostKey();
        new SshKeys(managedHost).shareAllHostKeys(operator);
        if (!files.exists(SCHEDULE)) {
            managedHost
                    .etcPve()
                    .write(
                            SCHEDULE,
                            "# cluster wide vzdump cron schedule\n# Atomatically generated file - do not edit\n\nPATH=\"/usr/sbin:/usr/bin:/sbin:/bin\"\n\n");
        }
        if (files.isDirectory(Objects.requireNonNull(CRON.getParent())) && !files.isLink(CRON)) {
            if (files.exists(CRON)) {
                files.move(CRON, Path.of("/root/etc_cron_vzdump.org"));
            }
            new SshKeys(managedHost).link(CRON, SCHEDULE);
        }
    }

    /** Creates the parent directories of the files that pmxcfs observes, so that programs can write those files. */
    public void makeObservedDirectories(OperatorConsole operator) throws IOException {
        for (String name : ObservedFiles.NAMES) {
            Path directory = Objects.requireNonNull(EtcPve.ROOT.resolve(name).getParent());
            if (!files.isDirectory(directory)) {
                operator.print("creating directory '" + directory + "' for observed files");
                files.createDirectories(directory);
            }
        }
    }
}
