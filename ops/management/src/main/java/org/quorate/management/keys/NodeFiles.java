package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.quorate.clusterfs.tree.ObservedFiles;
import org.quorate.management.Operator;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.spi.FileAccess;

/**
 * Generates the files that a member needs in {@code /etc/pve} (spec 70 §1.5 steps 7 and 8, §1.9). The caller must hold
 * the {@link MachineLock}.
 */
public final class NodeFiles {
    private static final Path SCHEDULE = EtcPve.ROOT.resolve("vzdump.cron");
    private static final Path CRON = Path.of("/etc/cron.d/vzdump");

    private final Machine machine;
    private final FileAccess files;

    public NodeFiles(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
    }

    /**
     * Updates the certificates, the ssh keys and the vzdump schedule.
     *
     * @param keys ssh public keys to authorize in addition to the current ones
     */
    public void update(boolean newCertificate, String keys, Operator operator) throws IOException {
        operator.tell("(re)generate node files");
        if (newCertificate) {
            operator.tell("generate new node certificate");
        }
        new Certificates(machine).update(newCertificate, operator);
        operator.tell("merge authorized SSH keys");
        new SshKeys(machine).share(keys, operator);
        new SshKeys(machine).publishHostKey();
        if (!files.exists(SCHEDULE)) {
            machine.etcPve()
                    .write(
                            SCHEDULE,
                            "# cluster wide vzdump cron schedule\n# Atomatically generated file - do not edit\n\nPATH=\"/usr/sbin:/usr/bin:/sbin:/bin\"\n\n");
        }
        if (files.isDirectory(Objects.requireNonNull(CRON.getParent())) && !files.isLink(CRON)) {
            if (files.exists(CRON)) {
                files.move(CRON, Path.of("/root/etc_cron_vzdump.org"));
            }
            new SshKeys(machine).link(CRON, SCHEDULE);
        }
    }

    /** Creates the parent directories of the files that pmxcfs observes, so that programs can write those files. */
    public void makeObservedDirectories(Operator operator) throws IOException {
        for (String name : ObservedFiles.NAMES) {
            Path directory = Objects.requireNonNull(EtcPve.ROOT.resolve(name).getParent());
            if (!files.isDirectory(directory)) {
                operator.tell("creating directory '" + directory + "' for observed files");
                files.createDirectories(directory);
            }
        }
    }
}
