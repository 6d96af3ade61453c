package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A disk, a partition or a volume, as sysfs describes it. No method accesses the device itself.
 *
 * @param directory its real path below /sys/devices
 */
public record BlockDevice(Path directory) {
    private static final Pattern NETWORK_DEVICE = Pattern.compile("(rbd|nbd|drbd)[0-9]+");
    private static final Pattern NODE = Pattern.compile("/dev/(mapper/)?(\\w[\\w.+-]*)");

    /** The places in sysfs of disks that no other machine can be attached to. */
    private static final Pattern LOCAL_BUS =
            Pattern.compile(".*/(ata\\d+|usb\\d+|mmc_host|z?ram\\d+|zd\\d+|pci[^/]*/.*/nvme)/.*");

    /** DRBD also lies on top of local disks, so only these are known to write to nothing but the devices below them. */
    private static final Pattern VOLUME = Pattern.compile("(dm-|md|bcache)\\d+");

    /** Finds a device by a number such as {@code 8:1}. */
    static Optional<BlockDevice> ofNumber(Path sys, String number) throws IOException {
        return at(sys.resolve("dev/block").resolve(number));
    }

    /** Finds a device by a path such as {@code /dev/sdb1} or {@code /dev/mapper/data}. */
    static Optional<BlockDevice> ofName(Path sys, String path) throws IOException {
        Matcher node = NODE.matcher(path);
        if (!node.matches()) {
            return Optional.empty();
        }
        if (node.group(1) == null) {
            return at(sys.resolve("class/block").resolve(node.group(2)));
        }
        for (Path device : KernelFiles.list(sys.resolve("class/block"))) {
            if (KernelFiles.attribute(device.resolve("dm/name")).equals(node.group(2))) {
                return at(device);
            }
        }
        return Optional.empty();
    }

    private static Optional<BlockDevice> at(Path link) throws IOException {
        return Files.exists(link) ? Optional.of(new BlockDevice(link.toRealPath())) : Optional.empty();
    }

    /** Returns the kernel's name, such as {@code sdb1} or {@code dm-0}. */
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    /** Returns the stripped content of one of its files in sysfs, which is empty if the file or the device is gone. */
    public String attribute(String name) throws IOException {
        return KernelFiles.attribute(directory.resolve(name));
    }

    /** Returns the whole disks at the bottom of the stack of partitions and volumes. */
    List<BlockDevice> disks() throws IOException {
        if (Files.exists(directory.resolve("partition"))) {
            return new BlockDevice(directory.resolve("..").normalize()).disks();
        }
        List<BlockDevice> disks = new ArrayList<>();
        if (VOLUME.matcher(name()).matches()) {
            for (Path lower : KernelFiles.list(directory.resolve("slaves"))) {
                disks.addAll(new BlockDevice(lower.toRealPath()).disks());
            }
        }
        return disks.isEmpty() ? List.of(this) : disks;
    }

    /** Returns the storage network, such as {@code iSCSI}, over which one of its disks is reached. */
    public Optional<String> network() throws IOException {
        for (BlockDevice disk : disks()) {
            Matcher name = NETWORK_DEVICE.matcher(disk.name());
            String place = disk.directory.toString();
            if (name.matches()) {
                return Optional.of(name.group(1));
            } else if (place.matches(".*/host[0-9]+/session[0-9]+/.*")) {
                return Optional.of("iSCSI");
            } else if (place.contains("/rport-")) {
                return Optional.of("Fibre Channel");
            } else if (place.contains("/nvme-fabrics/")
                    || disk.nvmeTransports().stream().anyMatch(Set.of("tcp", "rdma", "fc")::contains)) {
                return Optional.of("NVMe-oF");
            }
        }
        return Optional.empty();
    }

    /** Returns whether this disk is attached in a way that has no room for a second machine. */
    boolean isOnLocalBus() throws IOException {
        return LOCAL_BUS.matcher(directory + "/").matches() || nvmeTransports().equals(Set.of("pcie"));
    }

    /** Returns whether this is one of the paths of a multipath device. */
    boolean isMultipathMember() throws IOException {
        for (Path holder : KernelFiles.list(directory.resolve("holders"))) {
            if (KernelFiles.attribute(holder.resolve("dm/uuid")).startsWith("mpath-")) {
                return true;
            }
        }
        return false;
    }

    /** With native multipathing, the disk belongs to a subsystem, which links to its controllers. */
    private Set<String> nvmeTransports() throws IOException {
        Set<String> transports = new HashSet<>();
        if (directory.toString().contains("/nvme-subsystem/")) {
            for (Path controller : KernelFiles.list(directory.resolve(".."))) {
                transports.add(KernelFiles.attribute(controller.resolve("transport")));
            }
        }
        transports.remove("");
        return transports;
    }
}
