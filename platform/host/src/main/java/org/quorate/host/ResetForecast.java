package org.quorate.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says for which of this machine's storage the guard would let it be reset. It reads the same lists of {@link NodeStorage} as the guard. */
public final class ResetForecast {
    private static final int MAX_NAMES = 5;

    private ResetForecast() {}

    /**
     * Returns clauses that can follow "if".
     *
     * @param mayMount whether the service could mount a disk of unknown kind, or import a pool from it, which a guest does not
     */
    public static List<String> conditions(Path root, boolean mayMount) throws IOException {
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
            if (mayMount) {
                disks.add(name);
            }
        }
        List<String> conditions = new ArrayList<>(node.unreleased());
        add(
                conditions,
                "the service writes to a FUSE file system that stays mounted, or rclone has uploads left: ",
                fuse);
        add(
                conditions,
                "storage does not answer while the service has it open for writing, or while writes are left: ",
                flushed);
        add(conditions, "the service's stop leaves a file system mounted or a ZFS pool imported from ", disks);
        return conditions;
    }

    private static void add(List<String> conditions, String clause, Set<String> names) {
        if (!names.isEmpty()) {
            conditions.add(clause
                    + String.join(", ", names.stream().limit(MAX_NAMES).toList())
                    + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : ""));
        }
    }
}
