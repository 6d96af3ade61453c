package org.quorate.host;

import java.lang.module.ModuleDescriptor;
import java.util.Optional;

/**
 * The one version string of Quorate, which {@code packaging/version} computes. The launcher passes it to each JVM. It is in no jar,
 * because a jar that changed with each commit would make Maven recompile every module that depends on it.
 */
public final class ProductVersion {
    /** The system property that the launcher sets. */
    public static final String PROPERTY = "org.quorate.version";

    private ProductVersion() {}

    /**
     * Returns the version with its commit, such as {@code 1.2.0+g1a2b3c4d5e}. A JVM that was not started by the launcher
     * reports the Maven version on the module path, and {@code unknown} on the class path.
     */
    public static String current() {
        String version = System.getProperty(PROPERTY);
        return version != null
                ? version
                : Optional.ofNullable(ProductVersion.class.getModule().getDescriptor())
                        .flatMap(ModuleDescriptor::rawVersion)
                        .orElse("unknown");
    }

    /** Returns the product name followed by the version, as {@code quorate version} prints it. */
    public static String withName() {
        return "Quorate " + current();
    }
}
