package org.quorate.system;

import java.nio.file.Path;

/** Makes the shared disks of the image that has databases, containers and QEMU. */
class SharedWorkloadDisksSetUp extends SharedDisksSetUp {
    @Override
    Path image() {
        return MachinePool.workloadImage();
    }
}
