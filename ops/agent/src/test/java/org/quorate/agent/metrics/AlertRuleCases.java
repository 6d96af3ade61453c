package org.quorate.agent.metrics;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Builds cases for {@code promtool test rules}: series with one value per minute, and the alerts that fire after half
 * an hour. The cases run as instances of one job, because promtool creates a database for each of its tests.
 */
final class AlertRuleCases {
    private final ObjectNode file = new ObjectMapper().createObjectNode();
    private final ArrayNode input;
    private final ArrayNode expected;

    AlertRuleCases(Path rules) {
        file.put("evaluation_interval", "1m")
                .putArray("rule_files")
                .add(rules.toAbsolutePath().toString());
        ObjectNode test = file.putArray("tests").addObject().put("interval", "1m");
        input = test.putArray("input_series");
        expected = test.putArray("promql_expr_test")
                .addObject()
                .put("expr", "group by (instance, alertname) (ALERTS{alertstate=\"firing\"})")
                .put("eval_time", "30m")
                .putArray("exp_samples");
    }

    /**
     * Adds a case.
     *
     * @param series each series with a constant, or with values in promtool's notation
     */
    void add(String name, Map<String, String> series, String... firing) {
        String instance = "{instance=\"" + name + "\",";
        series.forEach((labelled, values) -> input.addObject()
                .put(
                        "series",
                        (labelled.contains("{") ? labelled : labelled + "{}").replace("{", instance + "job=\"lab\","))
                .put("values", values.contains("x") ? values : values + "+0x30"));
        for (String alert : firing) {
            expected.addObject()
                    .put("labels", instance + "alertname=\"" + alert + "\"}")
                    .put("value", 1);
        }
    }

    void run(Path directory) throws IOException, InterruptedException {
        Promtool.accepts(
                "",
                "test",
                "rules",
                Files.writeString(directory.resolve("trials.yml"), file.toString())
                        .toString());
    }
}
