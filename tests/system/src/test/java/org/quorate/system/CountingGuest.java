package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The disk of the guest {@code counting-guest.s}, which is {@code /dev/shared-guest}, and what that guest has reported. */
final class CountingGuest {
    private static final int SHUTDOWNS_OFFSET = 513;

    /** The arguments with which QEMU records the guest's reports. */
    static final String REPORTING =
            "-chardev file,id=report,append=on,path=/srv/shared/guest.acknowledged -device isa-debugcon,chardev=report";

    private final SharedDisk disk;
    private final MachinePool pool;

    CountingGuest(MachinePool pool) throws IOException {
        this.pool = pool;
        disk = SharedDisk.attach(pool, "guest", Files.readAllBytes(assemble(pool)));
    }

    /** Returns the guest's boot sector, which the machines find in {@code /media}. */
    static Path assemble(MachinePool pool) {
        Path sector = pool.media().resolve("counting-guest");
        ExternalCommand.of("as", "-o", sector.toString(), "src/test/resources/ha/workloads/counting-guest.s")
                .output();
        ExternalCommand.of("objcopy", "-O", "binary", "-j", ".text", sector.toString())
                .output();
        return sector;
    }

    /** Returns the file that grows by a byte for each acknowledged write. */
    static Path reports(MachinePool pool) {
        return pool.shared().resolve("guest.acknowledged");
    }

    /** Returns how often the guest has obeyed its power button. */
    int cleanShutdowns() throws IOException {
        return disk.byteAt(SHUTDOWNS_OFFSET);
    }

    void assertNoWriteIsLost() throws IOException {
        assertNoWriteIsLost(pool);
    }

    /** A lost write or a second copy repeats a number. A guest that is killed between a write and its report skips one. */
    static void assertNoWriteIsLost(MachinePool pool) throws IOException {
        byte[] counts = Files.readAllBytes(reports(pool));
        assertThat(counts).isNotEmpty();
        for (int i = 1; i < counts.length; i++) {
            assertThat((counts[i] - counts[i - 1]) & 0xff)
                    .as("the step to the guest's report %d", i)
                    .isBetween(1, 2);
        }
    }
}
