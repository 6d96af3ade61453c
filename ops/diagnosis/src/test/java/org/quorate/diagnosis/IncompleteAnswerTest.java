package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.probe.FactsJson;

/** Another node can send arbitrary facts, and must not be able to prevent a report. */
class IncompleteAnswerTest {
    private static FakeClusterFacts cluster() {
        return FakeMounts.cluster().noEngine(1).unproven(2);
    }

    static Stream<String> objects() {
        return objectsBelow(
                "", FactsJson.write(cluster().facts().node(2).orElseThrow().facts()));
    }

    private static Stream<String> objectsBelow(String pointer, JsonNode json) {
        return json.propertyStream()
                .filter(member -> member.getValue().isObject())
                .flatMap(member -> {
                    String path = pointer + '/' + member.getKey();
                    return Stream.concat(Stream.of(path), objectsBelow(path, member.getValue()));
                });
    }

    @ParameterizedTest
    @MethodSource("objects")
    void aMissingObjectDoesNotHideTheLocalFault(String pointer) {
        assertThat(cluster().set(2, pointer, null).report().findings())
                .anyMatch(finding -> finding.headline().startsWith("corosync is not running on pvhp1"));
    }
}
