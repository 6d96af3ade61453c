package org.quorate.diagnosis.fact;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.probe.FactsJson;

class HealthFactsTest {
    private static final Pattern MARK = Pattern.compile("<([\\w.]+)>");

    /** Returns a value in which every text, at any depth, is the path of its component in angle brackets. */
    private static Object filled(Type type, String path) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return arguments.length == 1
                    ? List.of(filled(arguments[0], path))
                    : Map.of(filled(arguments[0], path), filled(arguments[1], path));
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            List<Object> values = new ArrayList<>();
            for (RecordComponent component : plain.getRecordComponents()) {
                values.add(filled(component.getGenericType(), path + '.' + component.getName()));
            }
            Constructor<?> canonical = plain.getDeclaredConstructor(Stream.of(plain.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            return canonical.newInstance(values.toArray());
        }
        return switch (plain.getSimpleName()) {
            case "String" -> '<' + path.substring(1) + '>';
            case "boolean", "Boolean" -> Boolean.TRUE;
            case "int", "Integer" -> Integer.valueOf(1);
            case "long", "Long" -> Long.valueOf(1);
            case "double", "Double" -> Double.valueOf(1);
            default -> plain.getEnumConstants()[0];
        };
    }

    @Test
    void theOnlyTextsThatRemainAreNamesAddressesAndStates() throws ReflectiveOperationException {
        String json = FactsJson.write(HealthFacts.of((NodeFacts) filled(NodeFacts.class, "")))
                .toString();
        assertThat(MARK.matcher(json).results().map(found -> found.group(1)).distinct())
                .containsExactlyInAnyOrder(
                        "host",
                        "conf.resolved",
                        "ring.id",
                        "ring.votes.flags",
                        "ring.links.local",
                        "ring.links.remote",
                        "ring.groups",
                        "tree.online",
                        "tree.joining",
                        "ha.state.master",
                        "ha.state.disarm",
                        "ha.state.states",
                        "ha.state.nodes.name",
                        "ha.state.nodes.state",
                        "ha.state.nodes.mode",
                        "ha.state.nodes.guard.obstacle",
                        "ha.state.nodes.guard.unreachable",
                        "ha.state.nodes.secondCopies",
                        "ha.state.services.id",
                        "ha.state.services.node",
                        "ha.state.services.state",
                        "ha.state.services.requested",
                        "ha.state.services.target");
    }

    @Test
    void everyMemberRemainsAndWhatIsHiddenIsUnknown() throws ReflectiveOperationException {
        NodeFacts all = (NodeFacts) filled(NodeFacts.class, "");
        NodeFacts health = HealthFacts.of(all);
        JsonNode json = FactsJson.write(health);
        assertThat(json.propertyStream().map(Map.Entry::getKey))
                .containsExactlyElementsOf(FactsJson.write(all)
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .toList());
        assertThat(health.unknown())
                .containsKeys(NodeFacts.DISKS, NodeFacts.UNITS)
                .doesNotContainKey(NodeFacts.RING);
    }

    @Test
    void onlyTheNodeListAndTheVotesRemainOfTheConfiguration() {
        Map<String, String> shown = Map.of("totem.cluster_name", "lab", "nodelist.node.0.ring0_addr", "10.0.0.1");
        Map<String, String> keys = new HashMap<>(shown);
        keys.putAll(Map.of("totem.keyfile", "/srv/key", "totem.crypto_cipher", "none", "logging.logfile", "/log"));
        NodeFacts facts = NodeFacts.builder("n1", 0)
                .conf(new ConfigFileFacts("", 0, new CorosyncSettings(keys), "", Map.of(), "", List.of()))
                .build();
        assertThat(HealthFacts.of(facts).written().values()).isEqualTo(shown);
    }
}
