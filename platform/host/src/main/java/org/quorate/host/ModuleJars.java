package org.quorate.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Opens the jars of this process, which the JVM would do only when it first needs a class of each. On Proxmox VE with HA, a daemon goes on
 * running after its package was upgraded, and must not load a class of the new release.
 */
public final class ModuleJars {
    private ModuleJars() {}

    /** Opens the jars in a background thread. The class loader keeps them open. */
    public static void keepOpen() {
        Thread.ofPlatform().daemon().name("jars").start(() -> {
            ClassLoader application = ClassLoader.getSystemClassLoader();
            for (Module module : ModuleLayer.boot().modules()) {
                if (application.equals(module.getClassLoader())) {
                    open(module);
                }
            }
        });
    }

    private static void open(Module module) {
        try (InputStream _ = module.getResourceAsStream("META-INF/MANIFEST.MF")) {
            // Looking the entry up has opened the jar.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
