package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from sysfs whether other machines can reach a block device, or one that it is built on. */
final class SharedBlockDevices {
    private static final Pattern NETWORK_DEVICE = Pattern.compile("(rbd|nbd|drbd)[0-9]+");
    private static final Pattern NODE = Pattern.compile("/dev/(mapper/)?(\\w[\\w.+-]*)");

    private final Path sys;

    SharedBlockDevices(Path sys) {
        this.sys = sys;
    }

    /** Returns the kind of shared storage, such as {@code iSCSI}, behind a device number such as {@code 8:1}. */
    Optional<String> kindOfNumber(String number) throws IOException {
        return kindOf(sys.resolve("dev/block").resolve(number));
    }

    /** Returns the kind of shared storage behind a path such as {@code /dev/sdb1}. Other paths have none. */
    Optional<String> kindOfNode(String path) throws IOException {
        Matcher node = NODE.matcher(path);
        if (!node.matches()) {
            return Optional.empty();
        }
        if (node.group(1) == null) {
            return kindOf(sys.resolve("class/block").resolve(node.group(2)));
        }
        for (Path device : list(sys.resolve("class/block"))) {
            if (attribute(device.resolve("dm/name")).equals(node.group(2))) {
                return kindOf(device);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> kindOf(Path link) throws IOException {
        if (!Files.exists(link)) {
            return Optional.empty();
        }
        Path device = link.toRealPath();
        if (Files.exists(device.resolve("partition"))) {
            return kindOf(device.resolve(".."));
        }
        Matcher name = NETWORK_DEVICE.matcher(String.valueOf(device.getFileName()));
        if (name.matches()) {
            return Optional.of(name.group(1));
        }
        if (device.toString().matches(".*/host[0-9]+/session[0-9]+/.*")) {
            return Optional.of("iSCSI");
        }
        if (device.toString().contains("/rport-")) {
            return Optional.of("Fibre Channel");
        }
        if (isOnNvmeFabric(device)) {
            return Optional.of("NVMe-oF");
        }
        for (Path lower : list(device.resolve("slaves"))) {
            Optional<String> kind = kindOf(lower);
            if (kind.isPresent()) {
                return kind;
            }
        }
        return Optional.empty();
    }

    /** With native multipathing, the device belongs to a subsystem, which links to its controllers. */
    private static boolean isOnNvmeFabric(Path device) throws IOException {
        if (!device.toString().contains("/nvme-subsystem/")) {
            return device.toString().contains("/nvme-fabrics/");
        }
        for (Path controller : list(device.resolve(".."))) {
            if (Set.of("tcp", "rdma", "fc").contains(attribute(controller.resolve("transport")))) {
                return true;
            }
        }
        return false;
    }

    private static String attribute(Path file) throws IOException {
        return Files.isRegularFile(file) ? Files.readString(file, ISO_8859_1).strip() : "";
    }

    /** Returns the entries of a directory of the kernel, which can vanish at any time. */
    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + directory, e);
        }
    }
}
