package org.quorate.system;

import org.junit.jupiter.api.Tag;

/** The same steps as {@link HaUnitsTest}, with a lease instead of a lock. */
@Tag("soak")
class HaLeaseUnitsTest extends HaUnitsTest {
    @Override
    String failoverTime() {
        return "20 --lease-in-vms 1";
    }

    @Override
    String marker() {
        return "/run/quorate/guard/leased";
    }
}
