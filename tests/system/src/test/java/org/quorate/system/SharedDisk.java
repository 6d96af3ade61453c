package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A disk that all machines of a pool see as {@code /dev/shared-NAME}. Each has a loop device of its own on one file, and so its own page
 * cache. As on a SAN, a file system that two of them mount is damaged.
 */
final class SharedDisk implements Closeable {
    private static final String SUFFIX = ".shared-disk";

    private final Path file;
    private final List<String> devices = new ArrayList<>();

    private SharedDisk(Path file) {
        this.file = file;
    }

    /** Attaches a disk of 512 MiB that begins with these bytes. It is there after each boot, until the pool is closed. */
    static SharedDisk attach(MachinePool pool, String name, byte[] beginning) throws IOException {
        detachLeftovers();
        SharedDisk disk =
                pool.attach(new SharedDisk(Files.write(pool.shared().resolveSibling(name + SUFFIX), beginning)));
        ExternalCommand.of("truncate", "-s", "512M", disk.file.toString()).output();
        for (BootedMachine machine : pool.all()) {
            String device = ExternalCommand.of("losetup", "--find", "--show", disk.file.toString())
                    .output()
                    .strip();
            disk.devices.add(device);
            String number =
                    ExternalCommand.of("stat", "-c", "%Hr:%Lr", device).output().strip();
            // Programs look a device up by the kernel's name for it.
            machine.output(
                    "printf '%s\\n' 'b " + device + " 0600 - - - " + number + "' 'L /dev/shared-" + name + " - - - - "
                            + device + "' >>/etc/tmpfiles.d/shared.conf && systemd-tmpfiles --create shared.conf");
        }
        return disk;
    }

    /** Frees the devices of test runs that were killed. Another run may do so at the same time. */
    private static void detachLeftovers() {
        ExternalCommand.of("losetup", "--noheadings", "--output", "NAME,BACK-FILE")
                .output()
                .lines()
                .filter(line -> line.strip().endsWith(SUFFIX + " (deleted)"))
                .forEach(line -> ExternalCommand.of("losetup", "--detach", line.split(" ", 2)[0])
                        .run());
    }

    /** Returns a byte of the disk, from 0 to 255. */
    int byteAt(long offset) throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            return in.read();
        }
    }

    /** The kernel frees a device that is still in use when its machine is switched off. */
    @Override
    public void close() {
        devices.forEach(
                device -> ExternalCommand.of("losetup", "--detach", device).output());
    }
}
