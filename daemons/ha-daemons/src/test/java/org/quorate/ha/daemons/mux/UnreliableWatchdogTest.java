package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.daemons.guest.GuestStartBarrier;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.GuardStatus.Phase;
import org.quorate.ha.lease.WatchdogTimeouts;

/** The guard's loop with an inherited device that it cannot replace. */
class UnreliableWatchdogTest implements WatchdogDevice {
    private final List<String> calls = new ArrayList<>();

    @Test
    void itIsFedWhileAResetIsPromisedAndThenDisarmedOnce(@TempDir Path directory) throws IOException {
        GuardFiles files = GuardFiles.create(directory);
        files.setLeased(true);
        WatchdogDevice device = new UnreliableWatchdog(this, () -> calls.add("recorded"));
        GuardLoop loop = new GuardLoop(new GuardLoop.Surroundings(
                device,
                files,
                new GuestStartBarrier(directory),
                () -> 1000,
                () -> {},
                () -> true,
                (_, _) -> {},
                (_, _) -> {}));
        loop.resume(Optional.of(new GuardHandover(Phase.CONTAINED, List.of(), 0, 0, timeouts(), null)));
        loop.step();
        assertThat(calls).containsExactly("feed");

        loop.retire();
        loop.step();
        assertThat(device.descriptor()).isNegative();
        device.disarm();
        assertThat(calls).containsExactly("feed", "disarm", "recorded");
        assertThat(files.isLeased()).isFalse();
    }

    @Override
    public WatchdogTimeouts timeouts() {
        return new WatchdogTimeouts(2, 10, 10);
    }

    @Override
    public void feed(int timeoutSeconds) {
        calls.add("feed");
    }

    @Override
    public void disarm() {
        calls.add("disarm");
    }

    @Override
    public int descriptor() {
        return 3;
    }
}
