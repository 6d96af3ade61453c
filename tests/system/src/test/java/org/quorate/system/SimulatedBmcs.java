package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs one {@code ipmi_sim} for each of some machines, on another machine. Switching off kills the container, and the power is reported
 * as off only when the container has ended. Like a real BMC, it takes a moment to act.
 */
final class SimulatedBmcs implements Closeable {
    static final String PASSWORD = "bmc-secret";

    private static final int BASE_PORT = 9000;
    private static final long POLL_MILLIS = 50;

    private static final String CONTROLLER = """
            mc_setbmc 0x20
            mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
            mc_enable 0x20
            """;

    private final Path shared;
    private final BootedMachine host;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> wiring;

    SimulatedBmcs(MachinePool pool, BootedMachine host, List<BootedMachine> machines) throws IOException {
        this.shared = pool.shared();
        this.host = host;
        Files.copy(
                Path.of("src/test/resources/ha/chassis-control.sh"),
                pool.media().resolve("chassis-control.sh"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(pool.media().resolve("bmc.emu"), CONTROLLER);
        for (BootedMachine machine : machines) {
            Files.writeString(pool.media().resolve(machine + ".lan"), lanConf(machine));
            host.output(
                    "systemd-run -u bmc-%1$s ipmi_sim -n -p -c /media/%1$s.lan -f /media/bmc.emu".formatted(machine));
            host.await("ss -Hlun sport " + port(machine) + " | grep .");
        }
        machines.forEach(this::operate);
        wiring = thread.scheduleWithFixedDelay(
                () -> machines.forEach(this::operate), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private String lanConf(BootedMachine machine) {
        return """
                name "%1$s"
                set_working_mc 0x20
                startlan 1
                  addr %2$s %3$d
                  priv_limit admin
                  allowed_auths_admin md5
                  guid a123456789abcdefa123456789abcdef
                endlan
                chassis_control "/media/chassis-control.sh %1$s"
                user 2 true "admin" "%4$s" admin 10 md5
                """.formatted(machine, host.address(0), port(machine), PASSWORD);
    }

    private static int port(BootedMachine machine) {
        return BASE_PORT + machine.network().number();
    }

    /** Returns the parameters of {@code fence_ipmilan} for a machine, apart from the password. */
    String parameters(BootedMachine machine) {
        return "ip=" + host.address(0) + " ipport=" + port(machine) + " username=admin lanplus=1 cipher=3";
    }

    private void operate(BootedMachine machine) {
        try {
            if (Files.deleteIfExists(shared.resolve(machine + ".switch-off"))) {
                machine.pullThePlug();
            }
            Path next = Files.writeString(shared.resolve(machine + ".power.new"), machine.hasPower() ? "1" : "0");
            Files.move(next, shared.resolve(machine + ".power"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails if anybody has asked for more than the status or a power-off, such as a power-on or a reset. */
    @Override
    public void close() {
        boolean hasFailed = wiring.isDone();
        thread.close();
        if (hasFailed) {
            throw new IllegalStateException("the power switches have failed", wiring.exceptionNow());
        }
        assertThat(shared.resolve("unexpected-chassis-requests")).doesNotExist();
    }
}
