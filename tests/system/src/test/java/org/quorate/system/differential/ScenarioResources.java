package org.quorate.system.differential;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/** Loads the scripts from the test resources. */
final class ScenarioResources {
    static final List<String> ALL =
            List.of("partition", "kill", "pause", "leave", "loss", "two-node", "halves", "tie", "last-man", "clients");

    private ScenarioResources() {}

    static PhasedScenario named(String name) {
        try (InputStream script = ScenarioResources.class.getResourceAsStream("/differential/" + name + ".scn")) {
            if (script == null) {
                throw new IllegalArgumentException("there is no script " + name);
            }
            return PhasedScenario.parse(name, new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ScenarioSyntaxException e) {
            throw new IllegalArgumentException(name + ".scn:" + e.line() + ":" + e.column() + ": " + e.getMessage(), e);
        }
    }
}
