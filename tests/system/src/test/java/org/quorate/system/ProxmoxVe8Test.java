package org.quorate.system;

import org.junit.jupiter.api.Tag;

@Tag("soak")
class ProxmoxVe8Test extends ProxmoxTestBase {
    @Override
    String proxmox() {
        return "8";
    }
}
