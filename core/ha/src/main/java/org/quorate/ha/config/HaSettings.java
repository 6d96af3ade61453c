package org.quorate.ha.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.ha.HaException;

/**
 * The settings of datacenter.cfg that concern the HA manager (spec 70 §3.7).
 *
 * @param scheduler {@code basic}, {@code static} or {@code dynamic}; the master warns of any other
 * @param threshold the imbalance above which services are moved, as a fraction
 * @param holdRounds for how many rounds the imbalance must last
 * @param margin the fraction by which a move must lower the imbalance
 * @param shutdownPolicy {@code conditional}, {@code freeze}, {@code failover} or {@code migrate}; the LRM warns of any other
 */
public record HaSettings(
        String scheduler,
        boolean rebalanceOnStart,
        boolean autoRebalance,
        double threshold,
        boolean topsis,
        int holdRounds,
        double margin,
        String shutdownPolicy,
        int maxWorkers) {
    public static final HaSettings DEFAULTS = of(Map.of());

    /**
     * Reads datacenter.cfg. A threshold or margin of 1 or more is in percent, as Proxmox's interface writes it.
     *
     * @throws HaException if a number is malformed
     */
    public static HaSettings parse(String datacenterCfg) {
        Map<String, String> values = new HashMap<>();
        for (String line : datacenterCfg.lines().toList()) {
            String[] parts = line.split(":", 2);
            if (parts.length == 2 && parts[0].equals("max_workers")) {
                values.put(parts[0], parts[1].strip());
            } else if (parts.length == 2 && (parts[0].equals("crs") || parts[0].equals("ha"))) {
                for (String property : parts[1].split(",")) {
                    String[] pair = property.strip().split("=", 2);
                    values.put(pair[0], pair.length == 2 ? pair[1] : "");
                }
            }
        }
        for (String key : List.of("ha-auto-rebalance-threshold", "ha-auto-rebalance-margin")) {
            double value = number(values, key, 0);
            if (value >= 1) {
                values.put(key, String.valueOf(value / 100));
            }
        }
        return of(values);
    }

    /**
     * Takes the settings from the properties of {@code crs} and {@code ha}, and from {@code max_workers}.
     *
     * @throws HaException if a number is malformed
     */
    public static HaSettings of(Map<String, String> values) {
        return new HaSettings(
                values.getOrDefault("ha", "basic"),
                isOn(values, "ha-rebalance-on-start"),
                isOn(values, "ha-auto-rebalance"),
                number(values, "ha-auto-rebalance-threshold", 0.3),
                "topsis".equals(values.get("ha-auto-rebalance-method")),
                (int) number(values, "ha-auto-rebalance-hold-duration", 3),
                number(values, "ha-auto-rebalance-margin", 0.1),
                values.getOrDefault("shutdown_policy", "conditional"),
                Math.max(1, (int) number(values, "max_workers", 4)));
    }

    private static boolean isOn(Map<String, String> values, String key) {
        return values.getOrDefault(key, "0").matches("(?i)1|on|yes|true");
    }

    private static double number(Map<String, String> values, String key, double absent) {
        String value = values.get(key);
        if (value != null && !value.matches("[0-9]*\\.?[0-9]+")) {
            throw new HaException(key + " must be a number, but is '" + value + "'");
        }
        return value == null ? absent : Double.parseDouble(value);
    }
}
