package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.ha.daemons.containment.ScratchGroup.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.Subprocess;

/**
 * Kills a real QEMU that writes to a loop device. Freezing the file system of the device's image stalls it. The guard sees the real
 * processes and sysfs, but none of the machine's other devices and mounts.
 */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class KilledWriterTest {
    @TempDir
    Path root;

    private ScratchGroup guest;
    private ScratchGroup others;
    private SharedStorage storage;
    private String disk = "";

    private String sh(String script) throws IOException {
        Subprocess.ProcessResult result =
                Subprocess.run(new ProcessBuilder("sh", "-ec", script).directory(root.toFile()), new byte[0]);
        assertThat(result.status()).as(script + ": " + result.errors()).isZero();
        return new String(result.output(), UTF_8).strip();
    }

    @BeforeEach
    void createDisk() throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/qemu-io")) && Files.isWritable(Path.of("/dev/loop-control")),
                "this needs root and the package qemu-utils");
        guest = ScratchGroup.named("guest");
        others = ScratchGroup.named("others");
        disk = sh("""
        mkdir -p array dev proc/self
        ln -s /sys sys
        echo '20 1 0:1 / / rw - tmpfs none rw' >proc/self/mountinfo
        truncate -s 64M array.img
        mkfs.ext4 -q array.img
        mount -o loop array.img array
        truncate -s 16M array/lun
        losetup --find --show array/lun
        """);
        sh("cp -a " + disk + " dev");
        storage = new SharedStorage(root, new HungExits(root.resolve("proc")));
    }

    @AfterEach
    void removeDisk() throws IOException {
        if (!disk.isEmpty()) {
            sh("fsfreeze --unfreeze array || :");
            guest.close();
            others.close();
            sh("losetup --detach " + disk + "; umount --lazy array");
        }
    }

    private void showKernelThreads() throws IOException {
        assumeTrue(new IoUringTeardown(Path.of("/proc")).isObservable(), "the kernel's threads are not visible");
        sh("ln -sf /proc/[0-9]* proc");
    }

    private void startStalledWrite(String aio) throws IOException {
        // Every sync of the machine waits for a frozen file system, so it must thaw even if this JVM dies.
        others.start("sh -c 'sleep 30; fsfreeze --unfreeze " + root + "/array'");
        sh("fsfreeze --freeze array");
        guest.start("qemu-io -f raw -n -i " + aio + " -c 'aio_write -P 65 0 4k' -c 'sleep 60000' " + disk);
        await("the write is in flight", this::isBusy);
    }

    private boolean isBusy() throws IOException {
        return !Files.readString(Path.of(disk.replace("/dev", "/sys/block"), "inflight"))
                .endsWith(" 0\n");
    }

    private void noteOpenFiles() throws IOException {
        guest.group().freeze();
        for (String pid : guest.group().pids()) {
            sh("ln -s /proc/" + pid + " proc");
        }
        storage.noteOpenFiles(guest.group(), false);
    }

    private boolean hasArrived() throws IOException {
        return sh("head -c 4 array/lun").equals("AAAA");
    }

    private boolean isSettled() {
        try {
            storage.settle();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void assertContainedOnlyAfterTheWrite(String reason) throws IOException {
        assertThatIOException().isThrownBy(storage::settle).withMessageContaining(reason);
        assertThat(hasArrived()).isFalse();
        sh("fsfreeze --unfreeze array");
        await("the storage has settled", this::isSettled);
        assertThat(hasArrived()).isTrue();
    }

    @Test
    void theKernelsWorkerRevealsTheWriteOfAQemuThatDiedUnobserved() throws IOException {
        startStalledWrite("io_uring");
        guest.killAndWait();
        showKernelThreads();
        assertContainedOnlyAfterTheWrite("io_uring requests in flight");
    }

    @Test
    void inAContainerTheCountersRevealTheWrite() throws IOException {
        startStalledWrite("io_uring");
        noteOpenFiles();
        guest.killAndWait();
        assertThatIOException()
                .as("unobserved")
                .isThrownBy(new SharedStorage(root, new HungExits(root.resolve("proc")))::settle)
                .withMessageContaining("still in flight");
        assertContainedOnlyAfterTheWrite("still in flight");
    }

    @Test
    void aWriteOfNativeAioKeepsTheCgroupPopulated() throws IOException, InterruptedException {
        startStalledWrite("native");
        guest.group().kill();
        Thread.sleep(Duration.ofSeconds(1));
        assertThat(guest.group().isPopulated()).isTrue();
    }

    @Test
    void bufferedWritesToADeviceThatStaysOpenAreFlushed() throws IOException {
        try (InputStream _ = Files.newInputStream(Path.of(disk))) {
            sh("printf AAAA | dd of=" + disk);
            assumeTrue(!hasArrived(), "something else has flushed the device");
            storage.settle();
            assertThat(hasArrived()).isTrue();
        }
    }

    @Test
    void anotherGuestMayKeepTheDiskBusy() throws IOException {
        String image = " --image-opts driver=host_device,locking=off,aio=io_uring,cache.direct=on,filename=" + disk;
        guest.start("qemu-io -c 'write -P 65 0 4k' -c 'sleep 60000'" + image);
        await("the guest has written", this::hasArrived);
        others.start("qemu-img bench -w -d 64 -c 1000000000" + image);
        await("the disk is busy", this::isBusy);
        noteOpenFiles();
        guest.killAndWait();
        showKernelThreads();
        await("the storage has settled", this::isSettled);
        assertThat(others.group().isPopulated()).isTrue();
    }
}
