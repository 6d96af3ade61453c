package org.quorate.system;

import java.nio.file.Path;
import java.util.function.Supplier;

/** A signed apt repository, which the machines of a pool see as {@link #PATH}. */
final class ReleaseDirectory {
    static final String PATH = "/media/release";

    /** Reads only this repository, because the machines reach no other. */
    static final String APT_UPDATE = "apt-get update --error-on=any --no-list-cleanup"
            + " -o Dir::Etc::SourceList=sources.list.d/quorate.list -o Dir::Etc::SourceParts=-";

    private ReleaseDirectory() {}

    /** Provides the directory that {@code ./release} names, or else one with this package and a throwaway key. */
    static void provide(MachinePool room, Supplier<Path> debianPackage) {
        Path directory = room.media().resolve("release");
        String released = System.getProperty("interop.release");
        if (released != null) {
            ExternalCommand.of("cp", "-r", released, directory.toString()).output();
        } else {
            publish(debianPackage.get(), directory);
        }
    }

    /** Makes a repository with one package, and signs it with a new key. */
    static void publish(Path debianPackage, Path directory) {
        ExternalCommand.of("src/main/sh/make-signed-repository", debianPackage.toString(), directory.toString())
                .output();
    }

    /** Adds the repository to the sources of a machine, as the manual does. */
    static void addTo(BootedMachine machine) {
        machine.output("""
                set -e
                install -D -m 644 %1$s/quorate.asc /etc/apt/keyrings/quorate.asc
                echo 'deb [signed-by=/etc/apt/keyrings/quorate.asc] copy:%1$s ./' >/etc/apt/sources.list.d/quorate.list
                %2$s""".formatted(PATH, APT_UPDATE));
    }
}
