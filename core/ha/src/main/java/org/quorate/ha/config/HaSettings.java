package org.quorate.ha.config;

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
     * Takes the settings from the properties of {@code crs} and {@code ha}, and from {@code max_workers}. They give the threshold and
     * the margin in percent.
     *
     * @throws HaException if a number is malformed
     */
    public static HaSettings of(Map<String, String> values) {
        return new HaSettings(
                values.getOrDefault("ha", "basic"),
                isOn(values, "ha-rebalance-on-start"),
                isOn(values, "ha-auto-rebalance"),
                number(values, "ha-auto-rebalance-threshold", 30) / 100,
                "topsis".equals(values.get("ha-auto-rebalance-method")),
                (int) number(values, "ha-auto-rebalance-hold-duration", 3),
                number(values, "ha-auto-rebalance-margin", 10) / 100,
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
