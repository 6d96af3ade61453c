package org.quorate.system;

import java.nio.file.Path;

/** Makes the shared disks of the image that has real services. */
class SharedServiceDisksSetUp extends SharedDisksSetUp {
    @Override
    Path image() {
        return MachinePool.serviceImage();
    }
}
