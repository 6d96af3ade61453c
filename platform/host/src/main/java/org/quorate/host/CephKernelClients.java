package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds what Ceph's blocklist has left dead in this machine's kernel. A node that breaks the lock of one RBD image blocklists the former
 * owner's client, which all mappings of that machine share, also future ones. The client ends with its last mapping. This class reads
 * only sysfs and debugfs, because a read from an image can take its lock away from the node that runs the guest now.
 *
 * @param sys the directory /sys
 */
public record CephKernelClients(Path sys) {
    /** The clients of this machine. */
    public static final CephKernelClients LOCAL = new CephKernelClients(Path.of("/sys"));

    /**
     * A mapped RBD image.
     *
     * @param id the number in {@code /dev/rbd0}
     * @param client the name of its client's directory in debugfs
     */
    public record Mapping(String id, String image, String client) {}

    /**
     * Returns the mappings that take no more I/O. The kernel keeps a watch on the header of each writable image, retries that after any
     * network failure, and gives it up only if the client is blocklisted or the image is gone.
     *
     * @throws IOException if there are mappings and debugfs cannot be read
     */
    public List<Mapping> deadMappings() throws IOException {
        List<Mapping> dead = new ArrayList<>();
        List<Mapping> readOnly = new ArrayList<>();
        Set<String> watching = new HashSet<>();
        for (Path device : KernelFiles.list(sys.resolve("bus/rbd/devices"))) {
            Mapping mapping = new Mapping(
                    String.valueOf(device.getFileName()),
                    KernelFiles.attribute(device.resolve("name")),
                    KernelFiles.attribute(device.resolve("cluster_fsid"))
                            + '.'
                            + KernelFiles.attribute(device.resolve("client_id")));
            String requests = KernelFiles.attribute(clients().resolve(mapping.client() + "/osdc"));
            if (!requests.contains("LINGER REQUESTS")) {
                throw new IOException(clients() + " does not show the client of /dev/rbd" + mapping.id());
            }
            // An image of the old format has no id, and its header is named after it.
            String imageId = KernelFiles.attribute(device.resolve("image_id"));
            String header = imageId.isEmpty() ? mapping.image() + ".rbd" : "rbd_header." + imageId;
            // While a slow OSD delays the renewal, only an ordinary request ends the old watch.
            if (requests.contains(header + '\t')) {
                watching.add(mapping.client());
            } else {
                boolean isReadOnly = KernelFiles.attribute(sys.resolve("block/rbd" + mapping.id() + "/ro"))
                        .equals("1");
                (isReadOnly ? readOnly : dead).add(mapping);
            }
        }
        // A read-only mapping never has a watch, so it is judged by the others of its client.
        readOnly.removeIf(mapping -> watching.contains(mapping.client())
                || dead.stream().noneMatch(other -> other.client().equals(mapping.client())));
        dead.addAll(readOnly);
        return dead;
    }

    /** Returns whether a CephFS mount has found itself on the blocklist. */
    public boolean hasBlocklistedMount() throws IOException {
        for (Path client : KernelFiles.list(clients())) {
            if (KernelFiles.attribute(client.resolve("status")).contains("blocklisted: true")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Unmaps an image without force.
     *
     * @throws IOException if the kernel refuses, as it does while the device is open or mounted
     */
    public void unmap(Mapping mapping) throws IOException {
        Path singleMajor = sys.resolve("bus/rbd/remove_single_major");
        Files.writeString(
                Files.exists(singleMajor) ? singleMajor : sys.resolve("bus/rbd/remove"),
                mapping.id(),
                StandardOpenOption.WRITE);
    }

    private Path clients() {
        return sys.resolve("kernel/debug/ceph");
    }
}
