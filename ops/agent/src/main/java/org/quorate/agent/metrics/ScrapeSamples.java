package org.quorate.agent.metrics;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/** Collects and formats the values of one scrape. Label values are given in the order of {@link PrometheusMetric#labels}. */
final class ScrapeSamples {
    /**
     * The values of each metric, by their formatted labels. The first value wins, because Prometheus rejects duplicate
     * series.
     */
    private final Map<PrometheusMetric, Map<String, BigDecimal>> values = new EnumMap<>(PrometheusMetric.class);

    private final boolean showsDetails;

    /** @param showsDetails false to drop the values of the metrics that need a login, and keep only their descriptions */
    ScrapeSamples(boolean showsDetails) {
        this.showsDetails = showsDetails;
    }

    boolean showsDetails() {
        return showsDetails;
    }

    void add(PrometheusMetric metric, long value, Object... labels) {
        add(metric, BigDecimal.valueOf(value), labels);
    }

    void add(PrometheusMetric metric, boolean value, Object... labels) {
        add(metric, value ? 1 : 0, labels);
    }

    /** Adds a value in milliseconds, converted to seconds. */
    void addMillis(PrometheusMetric metric, long millis, Object... labels) {
        add(metric, BigDecimal.valueOf(millis, 3), labels);
    }

    /** Adds a value in microseconds, converted to seconds. */
    void addMicros(PrometheusMetric metric, long micros, Object... labels) {
        add(metric, BigDecimal.valueOf(micros, 6), labels);
    }

    void add(PrometheusMetric metric, BigDecimal value, Object... labels) {
        if (labels.length != metric.labels().size()) {
            throw new IllegalArgumentException(metric.sampleName() + " has the labels " + metric.labels());
        }
        StringJoiner text = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (int i = 0; i < labels.length; i++) {
            text.add(metric.labels().get(i) + "=\"" + escaped(labels[i].toString()) + '"');
        }
        Map<String, BigDecimal> series = values.computeIfAbsent(metric, _ -> new LinkedHashMap<>());
        if (showsDetails || metric.isAboutHealth()) {
            series.putIfAbsent(text.toString(), value);
        }
    }

    private static String escaped(String label) {
        return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    String text(ScrapeFormat format) {
        StringBuilder text = new StringBuilder();
        values.forEach((metric, series) -> {
            String name = metric.sampleName();
            String family = format == ScrapeFormat.OPEN_METRICS && metric.isCounter()
                    ? name.substring(0, name.length() - PrometheusMetric.COUNTER_SUFFIX.length())
                    : name;
            text.append("# HELP " + family + ' ' + metric.help() + '\n');
            text.append("# TYPE " + family + (metric.isCounter() ? " counter\n" : " gauge\n"));
            series.forEach((labels, value) ->
                    text.append(name + labels + ' ' + value.stripTrailingZeros().toPlainString() + '\n'));
        });
        return format == ScrapeFormat.OPEN_METRICS ? text + "# EOF\n" : text.toString();
    }
}
