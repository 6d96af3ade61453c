package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A set of freshly booted Debian machines, connected by two networks. Each machine finds the package of this build at
 * {@code /media/quorate.deb}, and the other two next to it.
 */
final class MachinePool implements AutoCloseable {
    private static final int BUILD_SECONDS = 1200;
    private static final String DIRECTORY_PREFIX = "room";

    private static @Nullable Path built;

    private final BridgedTestNetwork network = BridgedTestNetwork.withLinks(2);
    private final Path directory;
    private final List<BootedMachine> machines = new ArrayList<>();

    private final List<Closeable> attached = new ArrayList<>();

    /** Boots machines from a root file system such as that of {@link #plainImage}. */
    MachinePool(int count, Path image) throws IOException {
        this(count, image, debianPackage());
    }

    /** Boots machines that find another package than that of this build. */
    MachinePool(int count, Path image, Path debianPackage) throws IOException {
        Path cache = image.resolveSibling("");
        removeLeftovers(cache);
        directory = Files.createTempDirectory(
                cache, DIRECTORY_PREFIX + ProcessHandle.current().pid() + '-');
        Files.copy(debianPackage, Files.createDirectory(media()).resolve("quorate.deb"));
        for (String name : List.of("quorate-proxmox", "quorate-doctor")) {
            // The package of an earlier release may come without these.
            if (Files.exists(siblingPackage(debianPackage, name))) {
                Files.copy(siblingPackage(debianPackage, name), media().resolve(name + ".deb"));
            }
        }
        Files.createDirectory(shared());
        for (int number = 1; number <= count; number++) {
            machines.add(new BootedMachine(image, directory.resolve("m" + number), network, number));
            machines.getLast().powerOn();
        }
        machines.forEach(BootedMachine::awaitBoot);
    }

    /** Deletes the disks of test runs that were killed. Another run may do so at the same time. */
    private static void removeLeftovers(Path cache) throws IOException {
        try (DirectoryStream<Path> pools = Files.newDirectoryStream(cache, DIRECTORY_PREFIX + "*-*")) {
            for (Path pool : pools) {
                if (BridgedTestNetwork.isOrphan(String.valueOf(pool.getFileName()), DIRECTORY_PREFIX)) {
                    ExternalCommand.of("rm", "-rf", "--one-file-system", pool.toString())
                            .run();
                }
            }
        }
    }

    /** Returns the image of a release of Debian, such as {@code bookworm}. */
    static Path plainImage(String release) {
        return Path.of(script(JavaCommand.SOURCES + "/tests/system/src/main/sh/make-image", release)
                .strip());
    }

    /** Returns an image that also has fence agents, resource agents, {@code ipmi_sim} and nginx, and SBD in apt's cache. */
    static Path serviceImage() {
        return Path.of(script("src/main/sh/make-service-image").strip());
    }

    /** Returns an image that has all of {@link #serviceImage}, and PostgreSQL, MariaDB, Docker, QEMU, libvirt and keepalived. */
    static Path workloadImage() {
        return Path.of(script("src/main/sh/make-workload-image").strip());
    }

    /** Returns an image that has all of {@link #workloadImage}, and Redis, Mosquitto, etcd, InfluxDB, Prometheus and other servers. */
    static Path dataImage() {
        return Path.of(script("src/main/sh/make-data-image").strip());
    }

    /** Returns an image that has NUT, which is not set up. */
    static Path upsImage() {
        return Path.of(script("src/main/sh/make-ups-image").strip());
    }

    /** Returns an image that has Ceph, and QEMU with its RBD client. */
    static Path cephImage() {
        return Path.of(script("src/main/sh/make-ceph-image").strip());
    }

    /** Returns an image of Debian 13 that has qemu, and the libraries that {@link #arm64Package} needs. */
    static Path arm64Image() {
        return Path.of(script("src/main/sh/make-arm64-image").strip());
    }

    /** Builds the Debian package for arm64 from the jars of this build. */
    static Path arm64Package() {
        return makePackage("target/package-arm64", "--jdk", arm64Image() + ".jdk");
    }

    /**
     * Returns the Debian package, which is built once from the jars of this build. {@code -Dinterop.package} names
     * another package.
     */
    static synchronized Path debianPackage() {
        JavaCommand.requireAllPrograms("the package");
        if (built == null) {
            String named = System.getProperty("interop.package");
            built = named != null ? Path.of(named) : makePackage("target/package");
        }
        return built;
    }

    private static Path makePackage(String directory, String... options) {
        List<String> words = new ArrayList<>(List.of("../../packaging/make", "--no-tarball"));
        words.addAll(List.of(options));
        words.addAll(List.of("../../ops/cli/target/dist/lib", directory));
        return Path.of(script(words.toArray(String[]::new)).lines().findFirst().orElseThrow());
    }

    /** Returns the package for Proxmox VE, which is built together with the other. */
    static Path proxmoxPackage() {
        return siblingPackage(debianPackage(), "quorate-proxmox");
    }

    static Path doctorPackage() {
        return siblingPackage(debianPackage(), "quorate-doctor");
    }

    private static Path siblingPackage(Path plain, String name) {
        return plain.resolveSibling(plain.getFileName().toString().replaceFirst("^quorate", name));
    }

    /** Returns the package of an earlier commit of this repository. */
    static Path packageOf(String commit) {
        return Path.of(script("src/main/sh/make-old-package", commit, "quorate").strip());
    }

    private static String script(String... words) {
        ExternalCommand.Outcome outcome = ExternalCommand.of(words).run(BUILD_SECONDS);
        if (!outcome.succeeded()) {
            throw new IllegalStateException(words[0] + " has failed: " + outcome.stderr());
        }
        return outcome.stdout();
    }

    /** Returns the directory that every machine sees, read-only, as {@code /media}. */
    Path media() {
        return directory.resolve("media");
    }

    /** Returns the directory that every machine can write to as {@code /srv/shared}, even without a network. */
    Path shared() {
        return directory.resolve("shared");
    }

    /** Connects a host to the networks that is none of the machines. A pool can have one. */
    TestNetworkNamespace addClient() {
        return network.addNamespace(machines.size() + 1);
    }

    /** Has something that works with the machines closed before they are, and returns it. */
    <T extends Closeable> T attach(T equipment) {
        attached.add(equipment);
        return equipment;
    }

    /** Returns a machine by its number, starting from 1. */
    BootedMachine machine(int number) {
        return machines.get(number - 1);
    }

    List<BootedMachine> all() {
        return List.copyOf(machines);
    }

    /** Runs the work on all given machines at the same time. */
    static void inParallel(List<BootedMachine> some, Consumer<BootedMachine> work) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            some.stream()
                    .map(machine -> CompletableFuture.runAsync(() -> work.accept(machine), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    static void install(BootedMachine machine) {
        install(machine, "quorate.deb");
    }

    /** Does the same with the earlier release that the test has copied to {@code /media/old.deb}. */
    static void installOld(BootedMachine machine) {
        install(machine, "old.deb");
    }

    private static void install(BootedMachine machine, String file) {
        machine.output("echo 'root:" + BootedMachine.PASSWORD + "' | chpasswd && apt-get install -y /media/" + file);
    }

    @Override
    public void close() throws IOException {
        try {
            while (!attached.isEmpty()) {
                attached.removeLast().close();
            }
        } finally {
            wipe();
        }
    }

    private void wipe() throws IOException {
        for (BootedMachine machine : machines) {
            machine.close();
        }
        network.close();
        ExternalCommand.of("rm", "-rf", "--one-file-system", directory.toString())
                .output();
    }
}
