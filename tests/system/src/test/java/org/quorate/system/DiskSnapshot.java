package org.quorate.system;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The disks of a pool's machines after a costly set-up. All tests of one package share them, also in other JVMs. They lie beside the
 * image, and the next package replaces them.
 */
final class DiskSnapshot {
    private final Path directory;

    DiskSnapshot(Path image, String name) {
        directory = image.resolveSibling(image.getFileName() + "-" + name);
    }

    /** Boots the bare machines of a pool again from the snapshot. If there is none yet, it runs the set-up on them first. */
    void boot(MachinePool pool, Runnable setUp) throws IOException {
        Path stamp = Files.createDirectories(directory).resolve("package");
        String checksum = ExternalCommand.of(
                        "cksum", MachinePool.debianPackage().toString())
                .output()
                .split(" ", 2)[0];
        try (FileChannel channel = FileChannel.open(directory.resolve("lock"), CREATE, WRITE);
                FileLock _ = channel.lock()) {
            if (Files.exists(stamp) && Files.readString(stamp).equals(checksum)) {
                for (BootedMachine machine : pool.all()) {
                    machine.pullThePlug();
                    machine.restoreDisk(diskOf(machine));
                }
            } else {
                Files.deleteIfExists(stamp);
                setUp.run();
                for (BootedMachine machine : pool.all()) {
                    // The next boot must not find the traces of a crash.
                    machine.output("systemctl stop quorate-api corosync pve-cluster");
                    machine.pullThePlug();
                    machine.saveDisk(diskOf(machine));
                }
                Files.writeString(stamp, checksum);
            }
            // Booting under the lock keeps the waiting tests from starting all their JVMs at once.
            for (BootedMachine machine : pool.all()) {
                machine.powerOn();
            }
            pool.all().forEach(BootedMachine::awaitBoot);
        }
    }

    private Path diskOf(BootedMachine machine) {
        return directory.resolve(machine.toString());
    }
}
