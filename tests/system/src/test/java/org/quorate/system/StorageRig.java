package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A storage server in a network namespace, and a node in qemu that uses it with Debian's kernel. The scripts in {@code storage-rig}
 * define the steps of each kind of storage. The node's clock counts instructions while it computes, so a busy host does not make its
 * guard late.
 */
final class StorageRig implements AutoCloseable {
    private static final int STEP_SECONDS = 60;
    private static final String SERVER_LOG = "server.log";

    private final Path directory;
    private final String kind;
    private final Path image = Path.of(make("src/main/sh/make-storage-image"));
    private final TestNetworkNamespace network = new TestNetworkNamespace(
            BridgedTestNetwork.NAMESPACE_PREFIX + ProcessHandle.current().pid() + "storage", 1, 1);
    private @Nullable ClientProcess server;
    private @Nullable QemuGuest node;
    private int storyCommands;

    /** Prepares for a kind of storage, such as {@code nfs}. The directory must be on a file system that NFS can export. */
    StorageRig(Path directory, String kind) {
        this.directory = directory;
        this.kind = kind;
    }

    private static String make(String... words) {
        return GuestImage.run(List.of(words)).strip();
    }

    /** Starts the server, and boots the node. */
    void start() throws IOException {
        network.create();
        network.command("ip", "tuntap", "add", "eth0", "mode", "tap").output();
        network.command("ip", "address", "add", network.address(0) + "/24", "dev", "eth0")
                .output();
        setStorageNetwork(true);
        ClientProcess started = ClientProcess.start(new ProcessBuilder(ExternalCommand.asService(outside("run_server")))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(SERVER_LOG).toFile()));
        server = started;
        node = boot();
        Path ready = directory.resolve("ready");
        Deadline.seconds(STEP_SECONDS).await("the server", () -> Files.exists(ready) || !started.isAlive());
        assertThat(ready).as("the sign that the server is ready").exists();
    }

    private QemuGuest boot() throws IOException {
        Path initramfs = directory.resolve("initramfs");
        List<String> words = new ArrayList<>(List.of(
                "src/main/sh/make-storage-guest",
                initramfs.toString(),
                MachinePool.debianPackage().toString(),
                "target/test-classes"));
        if (kind.contains("zfs")) {
            words.add(make("src/main/sh/make-zfs-modules", make("ls", image + "/usr/lib/modules")));
        }
        GuestImage.run(words);
        ExternalCommand.of("truncate", "-s", "256M", directory + "/local-disk").output();
        String devices = """
                -icount
                shift=0,sleep=on
                -device
                i6300esb
                -drive
                file=%1$s,format=raw,if=virtio,snapshot=on
                -drive
                file=%2$s/initramfs.quorate,format=raw,if=virtio,readonly=on
                -drive
                file=%2$s/local-disk,format=raw,if=none,id=local,cache=unsafe
                -device
                ide-hd,drive=local,serial=local
                -netdev
                tap,id=net,ifname=eth0,script=no,downscript=no
                -device
                virtio-net-pci,netdev=net,romfile=
                """.formatted(make("src/main/sh/make-storage-disk"), directory);
        return new QemuGuest(
                new GuestImage(image.resolve("boot/vmlinuz"), initramfs),
                directory,
                "quiet no_timer_check cryptomgr.notests net.ifnames=0",
                devices.lines().toList(),
                network::inside);
    }

    private List<String> outside(String step) {
        return network.inside(
                List.of("src/main/sh/storage-rig/outside", image.toString(), directory.toString(), kind, step));
    }

    /** Runs a step on the server, and returns its output. */
    String onServer(String step) {
        return new ExternalCommand(outside(step)).output();
    }

    /** Returns a text that each write to the guest's disk changes. */
    String witness() {
        return kind.startsWith("local") ? onNode("witness") : onServer("witness");
    }

    /** Runs a step on the node, and returns its output. */
    String onNode(String step) {
        return node().output("storage " + kind + ' ' + step);
    }

    /** Has {@code StorageStory} carry out a command. Returns the guard's phase after it, or nothing if the node was reset. */
    Optional<String> story(String command) {
        int number = ++storyCommands;
        Pattern reply = Pattern.compile("story: " + number + " (\\w+)\\r?\\n");
        node().output("echo " + command + ' ' + number + " >/run/lrm");
        Deadline.seconds(STEP_SECONDS)
                .await(command, () -> !node().runs() || reply.matcher(console()).find(), this::console);
        return reply.matcher(console()).results().map(line -> line.group(1)).findFirst();
    }

    void setStorageNetwork(boolean isUp) {
        network.command("ip", "link", "set", "eth0", isUp ? "up" : "down").output();
    }

    String console() {
        return node().console();
    }

    private QemuGuest node() {
        return Objects.requireNonNull(node);
    }

    @Override
    public void close() throws IOException {
        if (node != null) {
            node.powerOff();
            System.out.println("The console of the node:\n" + console());
        }
        network.delete();
        if (server != null) {
            server.close();
            System.out.println("The output of the server:\n" + Files.readString(directory.resolve(SERVER_LOG)));
        }
    }
}
