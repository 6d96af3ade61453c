package org.quorate.qdevice.device;

import java.util.List;
import java.util.Map;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.SettingText;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.server.ServerSettings;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;

/** What a device reads once, when it starts (spec 80 §4.1, §8.2). */
public final class DeviceSettings {
    /** Of the keys that a device reads. */
    public static final List<String> PREFIXES = List.of(
            "quorum.", "nodelist.", "totem.cl", "totem.config_version", "runtime.votequorum.this_node_id", "logging.");

    private static final String NET = "quorum.device.net.";

    public final AdvancedSettings advanced;
    public final String cluster;

    /** One or two. */
    public final List<ServerAddress> servers;

    public final TlsMode tls;

    /** 4 or 6; 0 for either. */
    public final int ipVersion;

    public final long connectMillis;
    final int nodeId;
    final Algorithm algorithm;
    final TieBreaker tieBreaker;
    final boolean keepsActive;
    final boolean waitsForAll;

    /** Whether a {@link Grant} has its bounds in time. The original's has none. */
    final boolean handsOver;

    final long timeoutMillis;
    final long syncTimeoutMillis;
    final long heartbeatMillis;

    /** @param values of the engine's map, below {@link #PREFIXES} */
    public DeviceSettings(Map<String, String> values, AdvancedSettings advanced) throws UnusableSetting {
        MapValues map = new MapValues(values);
        this.advanced = advanced;
        String model = map.required("quorum.device.model", "Can't read quorum.device.model cmap key.");
        if (!model.equals("net")) {
            throw new UnusableSetting("Configured device model " + model + " is not supported.");
        }
        nodeId = map.unsigned("runtime.votequorum.this_node_id", 0);
        servers = servers(map);
        cluster = map.required("totem.cluster_name", "Cluster name (totem.cluster_name) has to be defined.");
        tls = tls(map);
        algorithm = algorithm(map.text(NET + "algorithm", "ffsplit"), advanced);
        tieBreaker = tieBreaker(map.text(NET + "tie_breaker", "lowest"));
        keepsActive = map.flag(NET + "keep_active_partition_tie_breaker", true);
        handsOver = map.flag(NET + "handover", true) && algorithm != Algorithm.TEST;
        waitsForAll = map.unsigned("quorum.wait_for_all", 0) != 0;
        timeoutMillis = timeout(map);
        syncTimeoutMillis = map.number("quorum.device.sync_timeout", 30_000, 10, 36_000_000);
        heartbeatMillis = Math.min(
                Math.max(timeoutMillis * 4 / 5, advanced.number("net_heartbeat_interval_min")),
                advanced.number("net_heartbeat_interval_max"));
        connectMillis = map.number(
                NET + "connect_timeout",
                heartbeatMillis,
                advanced.number("net_min_connect_timeout"),
                advanced.number("net_max_connect_timeout"));
        String version = map.text(NET + "force_ip_version", "0");
        if (!version.matches("[046]")) {
            throw new UnusableSetting("force_ip_version must be one of 0|4|6");
        }
        ipVersion = Integer.parseInt(version);
    }

    static long timeout(MapValues map) throws UnusableSetting {
        return map.number("quorum.device.timeout", 10_000, 10, 36_000_000);
    }

    static List<ServerAddress> servers(MapValues map) throws UnusableSetting {
        ServerAddress first = server(map, NET);
        if (map.text(NET + "second_host", "").isEmpty()) {
            return List.of(first);
        }
        ServerAddress second = server(map, NET + "second_");
        if (second.equals(first)) {
            throw new UnusableSetting(NET + "second_host must be another server than host");
        }
        return List.of(first, second);
    }

    private static ServerAddress server(MapValues map, String prefix) throws UnusableSetting {
        return new ServerAddress(
                map.required(prefix + "host", "Qdevice net daemon address is not defined (" + prefix + "host)"),
                (int) SettingText.number(
                        map.text(prefix + "port", Integer.toString(ServerSettings.PORT)),
                        1,
                        65535,
                        prefix + "port must be in range 1-65535"));
    }

    private static TlsMode tls(MapValues map) throws UnusableSetting {
        if (map.text(NET + "tls", "").equalsIgnoreCase("required")) {
            return TlsMode.REQUIRED;
        }
        return map.flag(NET + "tls", true) ? TlsMode.SUPPORTED : TlsMode.UNSUPPORTED;
    }

    private static Algorithm algorithm(String name, AdvancedSettings advanced) throws UnusableSetting {
        if (name.equals("test") && !advanced.isOn("net_test_algorithm_enabled")) {
            throw new UnusableSetting(
                    "Test algorithm is not enabled. It makes every partition quorate; '-S net_test_algorithm_enabled=on' allows that");
        }
        return switch (name) {
            case "test" -> Algorithm.TEST;
            case "ffsplit" -> Algorithm.FFSPLIT;
            case "2nodelms" -> Algorithm.TWO_NODE_LMS;
            case "lms" -> Algorithm.LMS;
            default -> throw new UnusableSetting("Unknown decision algorithm " + name);
        };
    }

    private static TieBreaker tieBreaker(String text) throws UnusableSetting {
        return switch (text) {
            case "lowest" -> TieBreaker.LOWEST;
            case "highest" -> TieBreaker.HIGHEST;
            default ->
                TieBreaker.named((int)
                        SettingText.number(text, 1, 0xffff_ffffL, "tie_breaker must be lowest|highest|valid_node_id"));
        };
    }

    long pollMillis() {
        return timeoutMillis / 2;
    }

    /** From a request that was answered: as long as a server waits for the next. */
    long leaseMillis() {
        return heartbeatMillis * 3 / 2;
    }

    /** The longest that another node counts a vote that it has lost: its lease, then its engine's timeout, and a tenth for wrong clocks. */
    public long handoverMillis() {
        return handsOver ? (leaseMillis() + timeoutMillis) * 11 / 10 : 0;
    }

    static long nanos(long millis) {
        return millis * 1_000_000;
    }
}
