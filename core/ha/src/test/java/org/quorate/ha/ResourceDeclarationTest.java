package org.quorate.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.PropertyValues;

/** Tests that the published documents say what is declared. A failure shows the text that they must have. */
class ResourceDeclarationTest {
    @Test
    void everyDefaultIsAValidValue() {
        for (ResourceOption option : ResourceOption.values()) {
            assertThat(option.types()).as(option.key()).isNotEmpty();
            for (ResourceType type : option.types()) {
                String value = type.defaultOf(option);
                if (!value.isEmpty()) {
                    assertThat(PropertyValues.check(type.word(), option.key(), value))
                            .isEqualTo(value);
                }
            }
        }
    }

    @Test
    void theReferenceHasTheDeclaredTables() throws IOException {
        String manual = Files.readString(Path.of("../../docs/reference/ha-manager.md"));
        List<String> tables = List.of(table(true), table(false));
        assertThat(manual)
                .withFailMessage(() -> "The reference needs these tables:\n" + String.join("", tables))
                .contains(tables);
    }

    private static String table(boolean isProxmox) {
        return Stream.of(ResourceOption.values())
                .filter(option -> option.isProxmox() == isProxmox)
                .map(option -> "| `--%s` | %s | %s | %s | %s |\n"
                        .formatted(
                                option.key(),
                                option.describeTypes(),
                                option.describeValues(),
                                option.describeDefaults(),
                                option.meaning()))
                .collect(Collectors.joining(
                        "", "| Property | For | Values | Default | Meaning |\n|---|---|---|---|---|\n", "\n"));
    }

    @Test
    void theOpenApiDocumentHasTheDeclaredParameters() throws IOException {
        String document =
                Files.readString(Path.of("../../ops/agent/src/main/resources/org/quorate/agent/openapi.json"));
        for (String operation : List.of("postClusterHaResources", "putClusterHaResourcesBySid")) {
            String body =
                    document.split(Pattern.quote('"' + operation + '"'), 2)[1].split("\"responses\"", 2)[0];
            assertThat(body)
                    .contains("\"type\": " + schema(new ValueSyntax.OneOf(ResourceType.words(_ -> true))))
                    .contains(Stream.of(ResourceOption.values())
                            .map(option -> '"' + option.key() + "\": " + schema(option.syntax()))
                            .toList());
        }
    }

    private static String schema(ValueSyntax syntax) {
        return switch (syntax) {
            case ValueSyntax.Flag _ -> "{\"type\": \"boolean\"}";
            case ValueSyntax.Count _ -> "{\"type\": \"integer\", \"minimum\": 0}";
            case ValueSyntax.Range(int least, int most) ->
                "{\"type\": \"integer\", \"minimum\": " + least + ", \"maximum\": " + most + "}";
            case ValueSyntax.OneOf(List<String> words) -> "{\"enum\": [\"" + String.join("\", \"", words) + "\"]}";
            case ValueSyntax.Text _ -> "{\"type\": \"string\"";
        };
    }
}
