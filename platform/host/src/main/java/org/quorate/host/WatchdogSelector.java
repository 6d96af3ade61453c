package org.quorate.host;

import static org.quorate.host.WatchdogAvailability.DEFAULTS;
import static org.quorate.host.WatchdogAvailability.DEVICE;
import static org.quorate.host.WatchdogInventory.IPMI;
import static org.quorate.host.WatchdogInventory.SOFTDOG;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.host.WatchdogInventory.Device;

/**
 * Chooses the watchdog of a machine, once. By default, the hardware comes before softdog. An operator who names a module may distrust the
 * other hardware, so the order is then that module, softdog, and the rest.
 */
public final class WatchdogSelector {
    /** Arms a device. */
    @FunctionalInterface
    public interface Opener<T> {
        /** Returns the armed device, or leaves it unarmed and throws with the reason. */
        T open(Path device) throws IOException;
    }

    private final WatchdogInventory inventory;
    private final String named;
    private final Set<Path> tried = new HashSet<>();
    private final List<String> refusals = new ArrayList<>();
    private String chosen = "";

    WatchdogSelector(WatchdogInventory inventory, String named) {
        this.inventory = inventory;
        this.named = named.strip().replace('-', '_');
    }

    /**
     * Returns a selector for this machine.
     *
     * @param named the value of {@code WATCHDOG_MODULE}, which may be empty
     * @param timeout how long each call of modprobe, dmesg or journalctl may take
     */
    public static WatchdogSelector ofThisMachine(String named, Duration timeout) {
        return new WatchdogSelector(new WatchdogInventory(Path.of("/"), new LinuxKernelModules(timeout)), named);
    }

    /** Returns what has been chosen and refused so far. */
    public WatchdogChoice choice() {
        return new WatchdogChoice(chosen, refusals);
    }

    /**
     * Loads modules as needed, and arms the first suitable device.
     *
     * @throws IOException if sysfs cannot be read; nothing is armed then
     */
    public <T> Optional<T> select(Opener<T> opener) throws IOException {
        if (inventory.isContainer()) {
            noteEmptyContainer();
            return first(_ -> true, opener);
        }
        Optional<T> armed =
                named.isEmpty() ? first(device -> !device.module().equals(SOFTDOG), opener) : ofModule(named, opener);
        if (armed.isEmpty() && !named.equals(SOFTDOG)) {
            armed = ofModule(SOFTDOG, opener);
        }
        return armed.isPresent() ? armed : first(_ -> true, opener);
    }

    /** Returns whether {@link #select} can be expected to find a device. This loads and opens nothing. */
    boolean forecast() throws IOException {
        for (Device device : inventory.devices()) {
            if (device.isActive()) {
                refuse(device, WatchdogAvailability.BUSY);
            } else if (mayOpen(device)) {
                return true;
            }
        }
        if (inventory.isContainer()) {
            noteEmptyContainer();
            return false;
        }
        return (!named.isEmpty() && !named.equals(SOFTDOG) && mayProvideDevice(named)) || mayProvideDevice(SOFTDOG);
    }

    private boolean mayProvideDevice(String module) throws IOException {
        if (inventory.devices().stream().anyMatch(device -> device.module().equals(module))) {
            return false;
        }
        if (inventory.isLoaded(module) || !inventory.modules().isLoadable(module)) {
            noteNoDevice(module, "");
            return false;
        }
        // The parameters of the IPMI driver show only once it is loaded.
        Optional<String> defect = module.equals(IPMI) ? Optional.empty() : inventory.defectOf(module);
        defect.ifPresent(reason -> refusals.add("the kernel module '" + module + "' is refused: " + reason));
        return defect.isEmpty();
    }

    private <T> Optional<T> ofModule(String module, Opener<T> opener) throws IOException {
        Predicate<Device> isOwn = device -> device.module().equals(module);
        List<Device> before = inventory.devices();
        if (before.stream().noneMatch(isOwn)) {
            try {
                inventory.modules().load(module);
            } catch (IOException e) {
                noteNoDevice(module, " (" + e.getMessage() + ")");
                return Optional.empty();
            }
        }
        List<Device> after = inventory.devices();
        if (after.stream().noneMatch(isOwn) && !module.equals(SOFTDOG)) {
            // The name may be an alias, and sysfs does not show the driver of every device.
            isOwn = device -> !before.contains(device) || (device.module().isEmpty() && !module.equals(IPMI));
        }
        if (after.stream().noneMatch(isOwn)) {
            noteNoDevice(module, "");
        }
        return first(isOwn, opener);
    }

    /** An active device is tried too, because a guard that has crashed leaves its device running. */
    private <T> Optional<T> first(Predicate<Device> isWanted, Opener<T> opener) throws IOException {
        for (Device device : inventory.devices()) {
            if (isWanted.test(device) && tried.add(device.path()) && mayOpen(device)) {
                try {
                    T armed = opener.open(device.path());
                    chosen = device.toString();
                    return Optional.of(armed);
                } catch (IOException unsuitable) {
                    refuse(device, String.valueOf(unsuitable.getMessage()));
                }
            }
        }
        return Optional.empty();
    }

    private boolean mayOpen(Device device) throws IOException {
        if (device.isUnstoppable()) {
            refuse(
                    device,
                    "the driver has the option nowayout, so each restart of watchdog-mux would reset the machine;"
                            + " load the driver with nowayout=0");
            return false;
        }
        return isReliable(device);
    }

    private boolean isReliable(Device device) throws IOException {
        Optional<String> defect = inventory.defectOf(device.module());
        defect.ifPresent(reason -> refuse(device, reason));
        return defect.isEmpty();
    }

    private void refuse(Device device, String reason) {
        refusals.add(device + " is refused: " + reason);
    }

    private void noteNoDevice(String module, String error) throws IOException {
        String advice = inventory.devices().stream()
                .filter(device ->
                        module.equals(IPMI) && error.isEmpty() && device.path().equals(DEVICE))
                .map(device ->
                        "it needs the name of " + device + ", so blacklist that driver in /etc/modprobe.d and reboot")
                .findFirst()
                .orElse("install kmod and a kernel that has this module, or set WATCHDOG_MODULE in " + DEFAULTS
                        + " to the driver of the machine's watchdog");
        refusals.add("the kernel module '" + module + "' provides no device" + error + "; " + advice);
    }

    private void noteEmptyContainer() throws IOException {
        if (inventory.devices().isEmpty()) {
            refusals.add(DEVICE + " does not exist, and a container cannot load a watchdog driver;"
                    + " run HA on physical or virtual machines");
        }
    }
}
