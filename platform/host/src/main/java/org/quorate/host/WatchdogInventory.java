package org.quorate.host;

import static org.quorate.host.WatchdogAvailability.DEVICE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lists the watchdog devices of a machine, and knows which of them would not reset it in time. It opens none.
 *
 * @param root the directory that has {@code dev}, {@code sys} and {@code proc}
 */
record WatchdogInventory(Path root, KernelModules modules) {
    static final String SOFTDOG = "softdog";
    static final String IPMI = "ipmi_watchdog";
    private static final String ITCO = "iTCO_wdt";

    /** The limit of Linux's watchdog core. */
    private static final int MAX_DEVICES = 32;

    /**
     * A watchdog device.
     *
     * @param module its driver, or an empty text if sysfs does not say
     * @param isActive whether its timer runs
     * @param isUnstoppable whether the driver has the option nowayout
     */
    record Device(Path path, String module, boolean isActive, boolean isUnstoppable) {
        @Override
        public String toString() {
            return module.isEmpty() ? path.toString() : path + " (" + module + ")";
        }
    }

    List<Device> devices() throws IOException {
        // Sysfs describes the kernel's devices, and so says nothing about an emulation in the device's place.
        if (Files.isRegularFile(resolve(DEVICE.toString()))) {
            return List.of(new Device(DEVICE, "", false, false));
        }
        List<Device> devices = new ArrayList<>();
        if (exists(DEVICE.toString()) && !exists("/sys/class/watchdog/watchdog0")) {
            // A driver from before the watchdog core has only this name, and the core then counts from 1.
            devices.add(new Device(
                    DEVICE,
                    isLoaded(IPMI) ? IPMI : "",
                    false,
                    ipmiParameter("nowayout").equals("Y")));
        }
        for (int number = 0; number < MAX_DEVICES; number++) {
            String directory = "/sys/class/watchdog/watchdog" + number;
            Path path = number == 0 ? DEVICE : Path.of(DEVICE.toString() + number);
            if (exists(directory) && exists(path.toString())) {
                devices.add(new Device(
                        path,
                        moduleOf(directory),
                        read(directory + "/state").equals("active"),
                        read(directory + "/nowayout").equals("1")));
            }
        }
        return devices;
    }

    private String moduleOf(String directory) throws IOException {
        // A driver that is built into the kernel may lack the first link.
        for (String link : List.of("/device/driver/module", "/device/driver")) {
            Path path = resolve(directory + link);
            if (Files.isSymbolicLink(path)) {
                return String.valueOf(Files.readSymbolicLink(path).getFileName())
                        .replace('-', '_');
            }
        }
        return switch (read(directory + "/identity")) {
            case "Software Watchdog" -> SOFTDOG;
            case ITCO -> ITCO;
            // A kernel without CONFIG_WATCHDOG_SYSFS has no attributes.
            case "" -> isLoaded(SOFTDOG) ? SOFTDOG : "";
            default -> "";
        };
    }

    /** Returns why a device of this driver would not reset the machine when its timeout ends, and what to do about it. */
    Optional<String> defectOf(String module) throws IOException {
        return switch (module) {
            case "" -> Optional.empty();
            case IPMI -> ipmiDefect();
            case ITCO ->
                isVirtual()
                        ? Optional.of(
                                "QEMU's emulation of it never fires on q35 machines before version 8.0, and only after twice"
                                        + " the timeout on later ones; give the VM an i6300esb watchdog")
                        : Optional.empty();
            default -> optionDefect(module);
        };
    }

    private Optional<String> ipmiDefect() throws IOException {
        String action = ipmiParameter("action");
        if (!Set.of("reset", "power_cycle", "power_off").contains(action)) {
            return Optional.of(
                    "its action is '" + action + "', so it resets nothing; load the driver with action=reset");
        }
        return ipmiParameter("pretimeout").matches("[1-9].*")
                ? Optional.of(
                        "it has a pretimeout, and the driver does not report it if the BMC rejects a shorter timeout;"
                                + " load the driver with pretimeout=0")
                : Optional.empty();
    }

    /** Sysfs shows none of these options. Softdog logs the ones that it was really loaded with, so its messages come last and win. */
    private Optional<String> optionDefect(String module) throws IOException {
        String options = read("/proc/cmdline").replace(module + '.', " ")
                + '\n'
                + modules.configuredOptions(module)
                + '\n'
                + (module.equals(SOFTDOG) && isLoaded(SOFTDOG) ? modules.messages(SOFTDOG) : "");
        for (String option : List.of("soft_noboot", "testmode")) {
            if (lastValue(options, option).filter(value -> !value.equals("0")).isPresent()) {
                return Optional.of(
                        "the driver has the option " + option + ", so it resets nothing; load it without that option");
            }
        }
        return lastValue(options, "soft_reboot_cmd")
                .filter(value -> !value.equals("<not set>"))
                .map(
                        _ ->
                                "the driver has the option soft_reboot_cmd, so a reset can be a minute late; load it without that option");
    }

    /** The kernel takes '-' and '_' in the name of an option for the same. */
    private static Optional<String> lastValue(String options, String name) {
        return Pattern.compile("(?<!\\S)" + name + "=\"?(<not set>|[^\\s\"]*)")
                .matcher(options.replace('-', '_'))
                .results()
                .map(match -> match.group(1))
                .reduce((_, last) -> last);
    }

    /** A hypervisor can hide any one of these signs. */
    private boolean isVirtual() throws IOException {
        return read("/sys/class/dmi/id/sys_vendor").equals("QEMU")
                || read("/sys/class/dmi/id/product_version").startsWith("pc-q35")
                || read("/proc/cpuinfo").contains(" hypervisor");
    }

    private String ipmiParameter(String name) throws IOException {
        return read("/sys/module/" + IPMI + "/parameters/" + name);
    }

    boolean isLoaded(String module) {
        return exists("/sys/module/" + module);
    }

    boolean isContainer() {
        return exists("/run/systemd/container") || Files.isRegularFile(resolve(DEVICE.toString()));
    }

    /** Returns the stripped content of a file, which is empty if the file is missing. */
    String read(String absolute) throws IOException {
        return KernelFiles.attribute(resolve(absolute));
    }

    private boolean exists(String absolute) {
        return Files.exists(resolve(absolute));
    }

    private Path resolve(String absolute) {
        return root.resolve(absolute.substring(1));
    }
}
