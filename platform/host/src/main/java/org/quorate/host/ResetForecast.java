package org.quorate.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says for which of this machine's storage the guard would let it be reset, from the same lists of {@link NodeStorage} that the guard
 * reads. Each condition is a clause that can follow "if".
 *
 * @param forHostServices also covers disks that are idle now, because a service could mount one or import a pool from it
 */
public record ResetForecast(List<String> forGuests, List<String> forHostServices) {
    private static final int MAX_NAMES = 5;

    /** Examines the machine whose /proc, /sys, /dev and /etc are below this directory. */
    public static ResetForecast of(Path root) throws IOException {
        NodeStorage node = new NodeStorage(root);
        Set<String> fuse = new TreeSet<>();
        Set<String> flushed = new TreeSet<>();
        Set<String> disks = new TreeSet<>();
        for (Mount mount : node.mountsThatMayBeShared()) {
            if (!node.needsUnmount(mount)) {
                (node.mayWriteBack(mount) ? fuse : flushed).add(mount.point() + " (" + mount.type() + ")");
            }
        }
        for (BlockDevice device : node.rawDevicesThatMayBeShared().keySet()) {
            String name = "/dev/" + device.name();
            device.network().ifPresent(network -> flushed.add(name + " (" + network + ")"));
            disks.add(name);
        }
        List<String> conditions = new ArrayList<>(node.unreleased());
        add(
                conditions,
                "the service writes to a FUSE file system that stays mounted, or rclone has uploads left: ",
                fuse);
        add(
                conditions,
                "storage does not answer while writes are left, or while the service or a task has it open for writing or hangs in the kernel: ",
                flushed);
        List<String> forGuests = List.copyOf(conditions);
        add(conditions, "the service's stop leaves a file system mounted or a ZFS pool imported from ", disks);
        return new ResetForecast(forGuests, conditions);
    }

    private static void add(List<String> conditions, String clause, Set<String> names) {
        if (!names.isEmpty()) {
            conditions.add(clause
                    + String.join(", ", names.stream().limit(MAX_NAMES).toList())
                    + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : ""));
        }
    }
}
