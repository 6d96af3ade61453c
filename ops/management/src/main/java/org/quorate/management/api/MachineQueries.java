package org.quorate.management.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.host.ProductVersion;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.posix.net.InterfaceAddress;

/** Describes this machine in the terms of Proxmox's API. Sizes are in bytes. */
final class MachineQueries {
    private static final Duration CPU_SAMPLE = Duration.ofMillis(200);

    // These are columns of the first line of /proc/stat. The later ones are already counted in these.
    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    private static final int COLUMNS = 8;

    private final ManagedHost managedHost;
    private final FileAccess files;

    MachineQueries(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    private String proc(String name) throws IOException {
        return new String(files.read(Path.of("/proc", name)), UTF_8).strip();
    }

    ObjectNode status() throws IOException {
        long[] before = cpuTicks();
        managedHost.time().pause(CPU_SAMPLE);
        long[] ticks = cpuTicks();
        Arrays.setAll(ticks, column -> Math.max(0, ticks[column] - before[column]));
        double all = Math.max(1, LongStream.of(ticks).sum());
        ObjectNode status = ApiJson.object()
                .put("uptime", (long) Double.parseDouble(proc("uptime").split(" ")[0]))
                .put("cpu", (LongStream.of(ticks).sum() - ticks[IDLE] - ticks[IO_WAIT]) / all)
                .put("wait", ticks[IO_WAIT] / all)
                .put("kversion", "Linux " + proc("sys/kernel/osrelease") + ' ' + proc("sys/kernel/version"))
                .put("pveversion", "quorate/" + ProductVersion.current());
        Stream.of(proc("loadavg").split(" ")).limit(3).forEach(status.putArray("loadavg")::add);
        String memory = proc("meminfo");
        usage(status.putObject("memory"), bytes(memory, "MemTotal"), bytes(memory, "MemAvailable"));
        usage(status.putObject("swap"), bytes(memory, "SwapTotal"), bytes(memory, "SwapFree"));
        String[] disk = output("stat", "-f", "-c", "%S %b %f %a", "/").split(" ");
        long block = Long.parseLong(disk[0]);
        usage(status.putObject("rootfs"), block * Long.parseLong(disk[1]), block * Long.parseLong(disk[2]))
                .put("avail", block * Long.parseLong(disk[3]));
        String cpus = proc("cpuinfo");
        status.putObject("cpuinfo")
                .put("cpus", values(cpus, "processor\\s*:").size())
                .put(
                        "model",
                        values(cpus, "model name\\s*:").stream().findFirst().orElse("unknown"));
        return status;
    }

    private long[] cpuTicks() throws IOException {
        return Stream.of(proc("stat").split("\\s+", COLUMNS + 2))
                .skip(1)
                .limit(COLUMNS)
                .mapToLong(Long::parseLong)
                .toArray();
    }

    private static ObjectNode usage(ObjectNode json, long total, long free) {
        return json.put("total", total).put("used", total - free).put("free", free);
    }

    private static long bytes(String meminfo, String name) {
        return values(meminfo, name + ':').stream()
                .mapToLong(value -> 1024 * Long.parseLong(value.split(" ")[0]))
                .sum();
    }

    /** Returns the rest of each line that begins with the regular expression. */
    private static List<String> values(String text, String key) {
        return Pattern.compile("(?m)^" + key + "[ \\t]*(.*)$")
                .matcher(text)
                .results()
                .map(line -> line.group(1).strip())
                .toList();
    }

    private String output(String... words) throws IOException {
        return new String(managedHost.programs().output(new byte[0], words), UTF_8).strip();
    }

    ObjectNode time() {
        Instant now = managedHost.time().instant();
        ZoneId zone = ZoneId.systemDefault();
        return ApiJson.object()
                .put("time", now.getEpochSecond())
                .put(
                        "localtime",
                        now.getEpochSecond() + zone.getRules().getOffset(now).getTotalSeconds())
                .put("timezone", zone.getId());
    }

    ObjectNode dns() throws IOException {
        String resolver = files.text(Path.of("/etc/resolv.conf"));
        ObjectNode dns = ApiJson.object();
        values(resolver, "nameserver\\s").stream()
                .limit(3)
                .forEach(server -> dns.put("dns" + (dns.size() + 1), server));
        values(resolver, "(?:search|domain)\\s").forEach(domains -> dns.put("search", domains.split("\\s+")[0]));
        return dns;
    }

    /** Lists the units of the cluster stack that are installed. */
    List<ObjectNode> services() throws IOException {
        String units = output(
                "systemctl",
                "show",
                "--property=Id,Description,LoadState,ActiveState,SubState,UnitFileState",
                "corosync",
                "pve-cluster",
                "quorate-api");
        return Stream.of(units.split("\n\n"))
                .filter(unit -> !unit.contains("LoadState=not-found"))
                .map(unit -> {
                    UnaryOperator<String> property = name -> String.join("", values(unit, name + '='));
                    String name = property.apply("Id").replace(".service", "");
                    return ApiJson.object()
                            .put("service", name)
                            .put("name", name)
                            .put("desc", property.apply("Description"))
                            .put("state", property.apply("SubState"))
                            .put("active-state", property.apply("ActiveState"))
                            .put("unit-state", property.apply("UnitFileState"));
                })
                .toList();
    }

    ObjectNode subscription() throws IOException {
        return files.text(Path.of("/etc/subscription")).isBlank()
                ? ApiJson.object().put("status", "notfound").put("message", "There is no subscription key")
                : ApiJson.object()
                        .put("status", "unknown")
                        .put("message", "Only pveproxy can check the subscription key");
    }

    /** Lists the interfaces that have an address. That of the node's name is first, because inventories take the first for the node's. */
    List<ObjectNode> network() throws IOException {
        Optional<IpAddress> own = managedHost.addressOf(managedHost.name());
        List<InterfaceAddress> addresses = managedHost.interfaces().stream()
                .filter(each -> !each.isLoopback() && each.address().scopeId() == 0)
                .sorted(Comparator.comparing(
                        each -> own.filter(each.address()::isSameAddress).isEmpty()))
                .toList();
        Map<String, ObjectNode> interfaces = new LinkedHashMap<>();
        for (InterfaceAddress each : addresses) {
            String type = type(each.interfaceName());
            ObjectNode json = interfaces.computeIfAbsent(
                    each.interfaceName(),
                    name -> ApiJson.object()
                            .put("iface", name)
                            .put("type", type)
                            .put("active", each.isUp() ? 1 : 0));
            String family = each.address().isV6() ? "6" : "";
            if (!json.has("address" + family)) {
                json.put("address" + family, each.address().toString())
                        .put("netmask" + family, Integer.toString(each.prefixLength()))
                        .put("cidr" + family, each.address() + "/" + each.prefixLength())
                        .withArrayProperty("families")
                        .add("inet" + family);
            }
        }
        return List.copyOf(interfaces.values());
    }

    private String type(String name) throws IOException {
        return values(files.text(Path.of("/sys/class/net", name, "uevent")), "DEVTYPE=").stream()
                .filter(List.of("bridge", "bond", "vlan")::contains)
                .findFirst()
                .orElse("eth");
    }
}
