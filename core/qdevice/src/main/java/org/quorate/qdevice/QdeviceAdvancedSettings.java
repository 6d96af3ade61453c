package org.quorate.qdevice;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Holds the advanced settings that the option {@code -S} sets (spec 80 §11). */
public final class QdeviceAdvancedSettings {
    // The columns are the name, the default, and either the minimum of a number or the type of the value.
    private static final String OF_BOTH = """
            lock_file                          | /var/run/%1$s/%1$s.pid  | text
            local_socket_file                  | /var/run/%1$s/%1$s.sock | text
            local_socket_backlog               | 10       | 1
            ipc_max_clients                    | 10       | 0
            ipc_max_receive_size               | 4096     | 1024
            """;
    private static final String OF_SERVER = """
            listen_backlog                     | 4096     | 1
            max_client_send_buffers            | 32       | 2
            max_client_send_size               | 32768    | 16
            max_client_receive_size            | 32768    | 16
            nss_db_dir                         | /etc/corosync/qnetd/nssdb | text
            cert_nickname                      | QNetd Cert | text
            heartbeat_interval_min             | 1000     | 1
            heartbeat_interval_max             | 120000   | 1
            dpd_enabled                        | on       | flag
            dpd_interval_coefficient           | 1.5      | factor
            dpd_interval                       | 0        | deprecated
            ipc_max_send_size                  | 10485760 | 1024
            keep_active_partition_tie_breaker  | off      | flag
            witness_dir                        | /var/lib/corosync-qnetd | text
            """;
    private static final String OF_DEVICE = """
            max_cs_try_again                   | 10       | 1
            votequorum_device_name             | Qdevice  | text
            ipc_max_send_size                  | 65536    | 1024
            heuristics_ipc_max_send_buffers    | 128      | 10
            heuristics_ipc_max_send_receive_size | 4096   | 1024
            heuristics_min_timeout             | 1000     | 250
            heuristics_max_timeout             | 120000   | 250
            heuristics_min_interval            | 1000     | 250
            heuristics_max_interval            | 3600000  | 250
            heuristics_max_execs               | 32       | 1
            heuristics_use_execvp              | off      | flag
            heuristics_max_processes           | 160      | 1
            heuristics_kill_list_interval      | 5000     | 250
            net_nss_db_dir                     | /etc/corosync/qdevice/net/nssdb | text
            net_initial_msg_receive_size       | 32768    | 16
            net_initial_msg_send_size          | 32768    | 16
            net_min_msg_send_size              | 32768    | 16
            net_max_msg_receive_size           | 16777216 | 16
            net_max_send_buffers               | 10       | 2
            net_nss_qnetd_cn                   | Qnetd Server | text
            net_nss_client_cert_nickname       | Cluster Cert | text
            net_heartbeat_interval_min         | 1000     | 1
            net_heartbeat_interval_max         | 120000   | 1
            net_min_connect_timeout            | 1000     | 1
            net_max_connect_timeout            | 120000   | 1
            net_test_algorithm_enabled         | off      | flag
            master_wins                        | model    | flag
            """;

    private record Description(String byDefault, String kind) {}

    private final Map<String, Description> known = new HashMap<>();
    private final Map<String, String> given = new HashMap<>();

    private QdeviceAdvancedSettings(String table) {
        table.lines()
                .map(line -> line.split(" +\\| "))
                .forEach(row -> known.put(row[0], new Description(row[1], row[2])));
    }

    public static QdeviceAdvancedSettings ofServer() {
        return new QdeviceAdvancedSettings(OF_BOTH.formatted("corosync-qnetd") + OF_SERVER);
    }

    public static QdeviceAdvancedSettings ofDevice() {
        return new QdeviceAdvancedSettings(OF_BOTH.formatted("corosync-qdevice") + OF_DEVICE);
    }

    /**
     * Applies the argument of {@code -S}.
     *
     * @param assignments a comma-separated list of {@code name=value}
     */
    public void set(String assignments, Consumer<String> warnings) throws InvalidSettingException {
        for (String assignment : assignments.split(",")) {
            String[] parts = assignment.split("=", 2);
            String name = parts[0].toLowerCase(Locale.ROOT);
            String value = parts.length == 2 ? parts[1] : "";
            Description description = known.get(name);
            if (description == null) {
                throw new InvalidSettingException("Unknown option '" + parts[0] + "'");
            }
            if (description.kind.equals("deprecated")) {
                warnings.accept("Option '" + parts[0] + "' is deprecated and has no effect anymore");
            } else if (!description.kind.equals("text") && !value.equalsIgnoreCase(description.byDefault)) {
                check(description.kind, value, "Invalid value '" + value + "' for option '" + parts[0] + "'");
            }
            given.put(name, value);
        }
    }

    private static void check(String kind, String value, String complaint) throws InvalidSettingException {
        switch (kind) {
            case "flag" -> SettingValueParser.flag(value, complaint);
            case "factor" -> SettingValueParser.number(value.replaceFirst("\\.[0-9]*$", ""), 1, 1000, complaint);
            default -> SettingValueParser.number(value, Long.parseLong(kind), Integer.MAX_VALUE, complaint);
        }
    }

    public String text(String name) {
        return given.getOrDefault(name, Objects.requireNonNull(known.get(name), name).byDefault);
    }

    public int number(String name) {
        return Integer.parseInt(text(name));
    }

    public boolean isOn(String name) {
        return SettingValueParser.isOn(text(name));
    }
}
