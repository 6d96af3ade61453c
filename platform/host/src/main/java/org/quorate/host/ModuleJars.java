package org.quorate.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.posix.file.AccessTime;
import org.quorate.posix.process.MemoryLock;

/**
 * Opens the jars of this process, which the JVM would do only when it first needs a class of each. On Proxmox VE with HA, a daemon goes on
 * running after its package was upgraded, and must not load a class of the new release.
 */
public final class ModuleJars {
    private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

    private ModuleJars() {}

    /**
     * Opens the jars in a background thread. The class loader keeps them open.
     *
     * @param onFailure receives the reason if the jars cannot also be locked in memory
     */
    public static void keepOpen(Consumer<String> onFailure) {
        ResidentCode.inBackground(ModuleJars::openAndLock, onFailure);
    }

    /** Does nothing the second time, because the daemon and the file system may share a process. */
    static void openAndLock() throws IOException {
        if (HAS_RUN.getAndSet(true)) {
            return;
        }
        ClassLoader application = ClassLoader.getSystemClassLoader();
        for (Module module : ModuleLayer.boot().modules()) {
            if (application.equals(module.getClassLoader())) {
                open(module);
            }
        }
        List<Path> jars;
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            jars = descriptors.filter(ModuleJars::isJar).toList();
        }
        for (Path jar : jars) {
            MemoryLock.lockFile(jar);
        }
        for (Path jar : jars) {
            AccessTime.disable(Integer.parseInt(String.valueOf(jar.getFileName())));
        }
    }

    private static boolean isJar(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().endsWith(".jar");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    private static void open(Module module) throws IOException {
        try (InputStream _ = module.getResourceAsStream("META-INF/MANIFEST.MF")) {
            // Looking the entry up has opened the jar.
        }
    }
}
