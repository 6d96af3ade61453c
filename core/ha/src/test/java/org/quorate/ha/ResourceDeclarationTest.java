package org.quorate.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
}
