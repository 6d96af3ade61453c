package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.List;
import org.quorate.host.CephKernelClients;

/** Inspects the kernel's Ceph clients, which can be blocklisted while Ceph is healthy and Proxmox VE reports the storage as active. */
record CephRequirements(Inspection inspection, CephKernelClients clients) {
    CephRequirements(Inspection inspection) {
        this(inspection, CephKernelClients.LOCAL);
    }

    /**
     * Inspects what a guest's volume needs.
     *
     * @param storage its section of storage.cfg
     * @param isMapped whether the kernel maps it if it is an RBD image
     */
    void volume(String storage, boolean isMapped) {
        if (storage.startsWith("rbd:") && isMapped) {
            rbd();
        } else if (storage.startsWith("cephfs:")) {
            cephFs();
        }
    }

    /** Inspects what a mount needs. */
    void mount(String source, String type) {
        if (source.startsWith("/dev/rbd")) {
            rbd();
        } else if (type.equals("ceph")) {
            cephFs();
        }
    }

    private void rbd() {
        try {
            List<String> dead = clients.deadMappings().stream()
                    .map(mapping -> "/dev/rbd" + mapping.id())
                    .toList();
            if (!dead.isEmpty()) {
                inspection.problem("Ceph has blocklisted the kernel's RBD client; reboot the node, or stop what uses"
                        + " its mappings and run 'rbd unmap' for " + String.join(", ", dead));
            }
        } catch (IOException e) {
            inspection.untested("the state of the kernel's RBD client is unknown: " + e.getMessage());
        }
    }

    private void cephFs() {
        try {
            if (clients.hasBlocklistedMount()) {
                inspection.problem(
                        "Ceph has blocklisted a CephFS mount; reboot the node, or run 'umount -f' and mount it again");
            }
        } catch (IOException e) {
            inspection.untested("the state of the kernel's CephFS client is unknown: " + e.getMessage());
        }
    }
}
