package org.quorate.web.metrics;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Cases for {@code promtool test rules}: series with a value each minute, and the alerts that fire after half an hour. */
final class RuleTrials {
    private final ObjectNode file = new ObjectMapper().createObjectNode();

    RuleTrials(Path rules) {
        file.put("evaluation_interval", "1m")
                .putArray("rule_files")
                .add(rules.toAbsolutePath().toString());
    }

    /** @param series each with a constant, or with values in promtool's notation */
    void add(String name, Map<String, String> series, String... firing) {
        ObjectNode trial =
                file.withArrayProperty("tests").addObject().put("name", name).put("interval", "1m");
        series.forEach((labelled, values) -> trial.withArrayProperty("input_series")
                .addObject()
                .put("series", labelled)
                .put("values", values.contains("x") ? values : values + "+0x30"));
        ArrayNode expected = trial.putArray("promql_expr_test")
                .addObject()
                .put("expr", "group by (alertname) (ALERTS{alertstate=\"firing\"})")
                .put("eval_time", "30m")
                .putArray("exp_samples");
        for (String alert : firing) {
            expected.addObject().put("labels", "{alertname=\"" + alert + "\"}").put("value", 1);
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
