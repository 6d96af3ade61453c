package org.quorate.system;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every drill, on a ring of Quorate and on one of corosync. */
@Tag("soak")
class AllDrillsTest extends DoctorStory {
    @Test
    @Order(1)
    void onARingOfQuorate() throws IOException {
        formCluster(() -> Deadline.seconds(1).elapse());
        awaitHealth(one);
        runDrills("soak");
    }

    @Test
    @Order(2)
    void onARingOfCorosync() throws IOException {
        changeToRealCorosync();
        awaitHealth(one);
        runDrills("soak");
    }
}
