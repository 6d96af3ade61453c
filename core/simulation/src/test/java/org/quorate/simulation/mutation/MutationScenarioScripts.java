package org.quorate.simulation.mutation;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the scripts below the line {@code scenario:} of a file. A {@code @} in them stands for each of the values that
 * an earlier line {@code values: FIRST LAST STEP} gives. The values are either seeds, or times of which one must hit
 * the critical moment.
 */
final class MutationScenarioScripts {
    private static final String VALUES = "values: ";

    private MutationScenarioScripts() {}

    /** Returns the scripts, or none if the file has no {@code scenario:} line. */
    static List<String> of(Path file, List<String> lines) {
        int scenario = lines.indexOf("scenario:");
        if (scenario < 0) {
            return List.of();
        }
        String script = String.join("\n", lines.subList(scenario + 1, lines.size()));
        if (!script.contains("@")) {
            return List.of(script);
        }
        String[] values =
                Mutation.field(file, lines.subList(0, scenario), VALUES).split(" ");
        BigDecimal last = new BigDecimal(values[1]);
        BigDecimal step = new BigDecimal(values[2]);
        List<String> scripts = new ArrayList<>();
        for (BigDecimal value = new BigDecimal(values[0]); value.compareTo(last) <= 0; value = value.add(step)) {
            scripts.add(script.replace("@", value.toPlainString()));
        }
        return scripts;
    }
}
