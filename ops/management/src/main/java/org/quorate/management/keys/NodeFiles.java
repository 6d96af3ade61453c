package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.quorate.clusterfs.tree.ObservedFiles;
import org.quorate.management.Operator;
import org.quorate.management.host.EtcPve;

/** All that a member has in the tree (spec 70 §1.5 steps 7 and 8, §1.9). For who has the {@link MachineLock}. */
public final class NodeFiles {
    private static final Path SCHEDULE = EtcPve.ROOT.resolve("vzdump.cron");
    private static final Path CRON = Path.of("/etc/cron.d/vzdump");

    private NodeFiles() {}

    /** @param keys of ssh that are to be let in, beside those that are */
    public static void update(boolean newCertificate, String keys, Operator operator) throws IOException {
        operator.tell("(re)generate node files");
        if (newCertificate) {
            operator.tell("generate new node certificate");
        }
        new Certificates(operator).update(newCertificate);
        operator.tell("merge authorized SSH keys");
        new SshKeys(operator).share(keys);
        SshKeys.publishHostKey();
        if (!Files.exists(SCHEDULE)) {
            EtcPve.write(
                    SCHEDULE,
                    "# cluster wide vzdump cron schedule\n# Atomatically generated file - do not edit\n\nPATH=\"/usr/sbin:/usr/bin:/sbin:/bin\"\n\n");
        }
        if (Files.isDirectory(CRON.resolveSibling(".")) && !Files.isSymbolicLink(CRON)) {
            if (Files.exists(CRON)) {
                Files.move(CRON, Path.of("/root/etc_cron_vzdump.org"), StandardCopyOption.REPLACE_EXISTING);
            }
            SshKeys.link(CRON, SCHEDULE);
        }
    }

    /** So that programs can write the files that the file system observes. */
    public static void makeObservedDirectories(Operator operator) throws IOException {
        for (String name : ObservedFiles.NAMES) {
            Path directory = Objects.requireNonNull(EtcPve.ROOT.resolve(name).getParent());
            if (!Files.isDirectory(directory)) {
                operator.tell("creating directory '" + directory + "' for observed files");
                Files.createDirectories(directory);
            }
        }
    }
}
