package org.quorate.pmxcfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.AuthorizedKeysCopy;

class SshKeysCopierTest {
    private final SshKeysCopier.Places places;
    private final SshKeysCopier copier;
    private Optional<String> list = Optional.empty();

    SshKeysCopierTest(@TempDir Path home) throws IOException {
        places = new SshKeysCopier.Places(
                home.resolve("keys"),
                home.resolve("shared"),
                home.resolve("keys2"),
                home.resolve("join.json"),
                home.resolve("unlinked"));
        Files.createSymbolicLink(places.link(), places.target());
        Files.writeString(places.copy(), AuthorizedKeysCopy.with("old", "of the operator\n"));
        copier = new SshKeysCopier(places, () -> list, (_, _, text) -> Assertions.fail(text));
    }

    private List<String> keysAfter(@Nullable String shared) throws IOException {
        list = Optional.ofNullable(shared);
        copier.update();
        return Files.readAllLines(places.copy()).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @Test
    void aRevokedKeyLeavesTheCopyEvenIfTheWholeListIsDeleted() throws IOException {
        assertThat(keysAfter("a\nb\n")).containsExactly("a", "b", "of the operator");
        assertThat(keysAfter("b\n")).containsExactly("b", "of the operator");
        assertThat(keysAfter(null)).containsExactly("of the operator");
    }

    @Test
    void theCopyStaysWhileItIsTheOnlyList() throws IOException {
        assertThat(keysAfter(null)).contains("old");
        Files.createFile(places.joinLog());
        assertThat(keysAfter("of the cluster\n")).contains("old");
    }

    @Test
    void theCopyGoesWithTheLink() throws IOException {
        Files.delete(places.link());
        List<String> warnings = new ArrayList<>();
        new SshKeysCopier(places, () -> list, (_, _, text) -> warnings.add(text)).update();
        assertThat(keysAfter("a\n")).containsExactly("of the operator");
        assertThat(places.unlinked()).hasContent("old");
        assertThat(warnings).singleElement().asString().contains("pvecm updatecerts");
    }

    @Test
    void anUnfinishedJoinDoesNotKeepARevokedKeyOnceTheKeysAreMerged() throws IOException {
        Files.createFile(places.joinLog());
        assertThat(keysAfter("a\nold\n")).containsExactly("a", "old", "of the operator");
        assertThat(keysAfter("a\n")).containsExactly("a", "of the operator");
    }
}
