package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.spi.Machine;

/** A machine as its daemons see it. The fence devices have a network of their own, which never fails. */
record SimulatedPower(HaSimulation all, HaMachine machine) implements Machine {
    private static final int LONGEST_ACTION_MILLIS = 2_000;

    @Override
    public String bootId() {
        return machine.bootId();
    }

    @Override
    public boolean isVirtual() {
        return all.hasVirtualMachines();
    }

    @Override
    public String newSecret() {
        return "%016x%016x"
                .formatted(machine.random().nextLong(), machine.random().nextLong());
    }

    /** The agent dies with its own machine. Its target can be started again before the agent has reported. */
    @Override
    public Supplier<Optional<PowerOutcome>> switchOff(FenceDevice device) {
        return runAgent(device, target -> {
            if (target.hasPower()) {
                all.harm().onPowerOff(target, machine);
            }
            target.switchOffByDevice(machine);
            return PowerOutcome.OFF;
        });
    }

    @Override
    public long switchOffMillis(FenceDevice device) {
        return LONGEST_ACTION_MILLIS;
    }

    @Override
    public Supplier<Optional<PowerOutcome>> queryPower(FenceDevice device) {
        return runAgent(device, target -> target.hasPower() ? PowerOutcome.ON : PowerOutcome.OFF);
    }

    private Supplier<Optional<PowerOutcome>> runAgent(FenceDevice device, Function<HaMachine, PowerOutcome> action) {
        List<PowerOutcome> outcome = new ArrayList<>();
        HaMachine target = all.machine(device.node());
        machine.later(machine.between(200, LONGEST_ACTION_MILLIS), () -> {
            PowerOutcome result = target.isFenceDeviceBroken()
                    ? new PowerOutcome("the device does not answer")
                    : action.apply(target);
            machine.later(machine.between(100, 1_000), () -> outcome.add(result));
        });
        return () -> outcome.stream().findFirst();
    }

    @Override
    public OptionalInt shutdownTimeout() {
        return machine.shutdownTimeout();
    }

    @Override
    public void joinShutdown(int timeoutSeconds, int deadlineSeconds) {
        machine.joinShutdown(timeoutSeconds);
    }
}
