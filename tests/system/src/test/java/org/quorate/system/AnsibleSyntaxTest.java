package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has Ansible parse the role and its example, without contacting any host. {@link AnsibleRoleTest} runs them. */
@Tag("scripts")
class AnsibleSyntaxTest {
    private static final Path SOURCES = AnsibleController.SOURCES;

    @Test
    void theExampleAndEveryTaskFileCanBeParsed(@TempDir Path directory) throws IOException {
        requireProgram(AnsibleController.PROGRAM);
        // The check does not follow include_tasks.
        Path imports = directory.resolve("imports.yml");
        try (Stream<Path> files = Files.list(SOURCES.resolve("roles/quorate/tasks"))) {
            Files.writeString(
                    imports,
                    files.map(file -> "    - import_role: {name: quorate, tasks_from: " + file.getFileName() + "}\n")
                            .collect(Collectors.joining("", "- hosts: all\n  tasks:\n", "")));
        }

        ExternalCommand.Outcome outcome = ExternalCommand.of(
                        "env",
                        "-i",
                        "HOME=" + directory,
                        "PATH=/usr/bin",
                        "LC_ALL=C.UTF-8",
                        "ANSIBLE_ROLES_PATH=" + SOURCES.resolve("roles"),
                        AnsibleController.PROGRAM,
                        "--syntax-check",
                        "--inventory=" + SOURCES.resolve("inventory.example.yml"),
                        SOURCES.resolve("site.yml").toString(),
                        imports.toString())
                .run();

        assertThat(outcome.stderr()).isEmpty();
        assertThat(outcome.exit()).isZero();
    }
}
