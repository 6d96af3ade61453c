package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Debian's kernel and an initramfs, which qemu boots under software emulation, so that no test depends on KVM. */
record GuestImage(Path kernel, Path initramfs) {
    private static final String QEMU = "qemu-system-x86_64";
    private static final int LIMIT_SECONDS = 2400;

    /** Skips the test on a machine that cannot make or boot an image. */
    static void requireQemu() {
        assumeTrue(
                System.getProperty("os.arch").equals("amd64"), "the guest runs the package of this machine on amd64");
        List.of(QEMU, "busybox", "cpio", "apt-get").forEach(RequiredPrograms::requireProgram);
    }

    /** Makes the initramfs with a script that takes its output, the kernel's directory, and the given arguments. */
    static GuestImage make(Path directory, String script, String... arguments) {
        String kernelDirectory = run(List.of("src/main/sh/make-guest-kernel")).strip();
        Path initramfs = directory.resolve("initramfs");
        List<String> words = new ArrayList<>(List.of("src/main/sh/" + script, initramfs.toString(), kernelDirectory));
        words.addAll(List.of(arguments));
        run(words);
        return new GuestImage(Path.of(kernelDirectory, "vmlinuz"), initramfs);
    }

    /** Returns the command for a guest whose console is its first serial port. It exits when the guest is reset. */
    List<String> bootCommand(String kernelParameters, List<String> qemuOptions) {
        List<String> words = new ArrayList<>(List.of(QEMU, "-accel", "tcg", "-m", "1024"));
        words.addAll(List.of("-nodefaults", "-display", "none", "-no-reboot"));
        words.addAll(List.of("-kernel", kernel.toString(), "-initrd", initramfs.toString()));
        words.addAll(List.of("-append", "console=ttyS0 panic=-1 mitigations=off " + kernelParameters));
        words.addAll(qemuOptions);
        return words;
    }

    /** Runs a command that may take minutes and must succeed, and returns its standard output. */
    static String run(List<String> words) {
        ExternalCommand.Outcome outcome = new ExternalCommand(words).run(LIMIT_SECONDS);
        assertThat(outcome.exit())
                .as("%s:%n%s%s", words, outcome.stdout(), outcome.stderr())
                .isZero();
        return outcome.stdout();
    }
}
