package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Registers watchdog drivers in a directory as Linux does in /dev and /sys. Like a device, a directory is no regular file. */
final class FakeWatchdogKernel implements KernelModules {
    final Set<String> installed = new HashSet<>(Set.of("softdog", "iTCO_wdt", "i6300esb", "ipmi_watchdog"));
    final List<String> loaded = new ArrayList<>();
    String softdogOptions = "";
    String log = "";

    private final Path root;
    private int nextNumber;

    FakeWatchdogKernel(Path root) {
        this.root = root;
    }

    WatchdogInventory inventory() {
        return new WatchdogInventory(root, this);
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text + '\n');
    }

    @Override
    public boolean isLoadable(String module) {
        return installed.contains(module);
    }

    @Override
    public void load(String module) throws IOException {
        if (!isLoadable(module)) {
            throw new IOException("Module " + module + " not found");
        }
        loaded.add(module);
        write("sys/module/" + module + "/initstate", "live");
        Files.createDirectories(root.resolve("dev/watchdog"));
        if (module.equals("ipmi_watchdog")) {
            write("sys/module/ipmi_watchdog/parameters/action", "reset");
            write("sys/module/ipmi_watchdog/parameters/pretimeout", "0");
            nextNumber = Math.max(1, nextNumber);
            return;
        }
        String name = "watchdog" + nextNumber++;
        Files.createDirectories(root.resolve("dev/" + name));
        if (module.equals("softdog")) {
            write("sys/class/watchdog/" + name + "/identity", "Software Watchdog");
        } else {
            Path driver = Files.createDirectories(root.resolve("sys/class/watchdog/" + name + "/device/driver"));
            Files.createSymbolicLink(driver.resolve("module"), root.resolve("sys/module/" + module));
        }
    }

    @Override
    public String configuredOptions(String module) {
        return module.equals("softdog") ? "insmod softdog.ko " + softdogOptions : "";
    }

    @Override
    public String messages(String module) {
        return log;
    }
}
