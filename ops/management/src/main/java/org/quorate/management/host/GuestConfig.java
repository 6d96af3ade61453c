package org.quorate.management.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.spi.FileAccess;

/**
 * The configuration file of a guest, or another file of lines {@code KEY: VALUE}. Comments are its description, and each snapshot has a
 * section {@code [NAME]}.
 */
public record GuestConfig(Map<String, String> current, Map<String, Map<String, String>> snapshots) {
    private static final Pattern PROPERTY = Pattern.compile("([a-z][\\w-]*):\\s*(.*?)\\s*");

    public static GuestConfig parse(String text) {
        Map<String, String> current = new TreeMap<>();
        Map<String, Map<String, String>> snapshots = new LinkedHashMap<>();
        Map<String, String> section = current;
        StringBuilder description = new StringBuilder();
        // The last line only ends the description of the last section.
        for (String line : (text + "\n[PENDING]").lines().toList()) {
            Matcher property = PROPERTY.matcher(line);
            if (line.matches("\\[.*]\\s*")) {
                if (!description.isEmpty()) {
                    section.put("description", description.toString());
                    description.setLength(0);
                }
                section = new TreeMap<>();
                String name = line.substring(1, line.lastIndexOf(']'));
                if (!name.equalsIgnoreCase("PENDING") && !name.contains(":")) {
                    snapshots.put(name, section);
                }
            } else if (line.startsWith("#")) {
                description.append(PercentEncoding.decode(line.substring(1))).append('\n');
            } else if (property.matches()) {
                section.put(property.group(1), property.group(2));
            }
        }
        return new GuestConfig(current, snapshots);
    }

    /**
     * Reads the file of a guest.
     *
     * @param type {@code qemu} or {@code lxc}
     */
    public static GuestConfig read(FileAccess files, String node, String type, long vmid) throws IOException {
        Path file = EtcPve.NODES.resolve(node, type.equals("qemu") ? "qemu-server" : type, vmid + ".conf");
        try {
            return parse(new String(files.read(file), UTF_8));
        } catch (NoSuchFileException none) {
            throw new OperationException("Configuration file '" + EtcPve.ROOT.relativize(file) + "' does not exist");
        }
    }

    /** Returns the name of the guest, or the one that Proxmox VE shows for a guest without a name. */
    public String name(String type, long vmid) {
        return type.equals("qemu")
                ? current.getOrDefault("name", "VM " + vmid)
                : current.getOrDefault("hostname", "CT" + vmid);
    }

    /**
     * Reads the file of a guest that is on this node, or returns nothing if it is not.
     *
     * @param sid such as {@code vm:100}
     */
    public static Optional<GuestConfig> find(FileAccess files, String node, String sid) throws IOException {
        Path file = EtcPve.ROOT.resolve(PveStore.guestPath(sid, node));
        return files.exists(file) ? Optional.of(parse(files.text(file))) : Optional.empty();
    }

    /** Returns whether the node starts the guest at boot, unless HA manages it. */
    public boolean startsAtBoot() {
        return SectionConfig.isTrue(current.getOrDefault("onboot", ""));
    }
}
