package org.quorate.system;

import org.junit.jupiter.api.Tag;

@Tag("soak")
class ProxmoxVe9Test extends ProxmoxTestBase {
    @Override
    int proxmox() {
        return 9;
    }

    @Override
    String release() {
        return "trixie";
    }
}
