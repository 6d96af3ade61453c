package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the documents of the Debian package against what it contains. */
class PackageContentsTest extends InteropTest {
    private static final String DOCUMENTS = "usr/share/doc/quorate/";
    private static final int LIMIT_SECONDS = 600;

    /** Matches a field "Files" of the copyright file, with its indented continuation lines. */
    private static final Pattern FILES = Pattern.compile("^Files:(.*(?:\n .*)*)", Pattern.MULTILINE);

    @Test
    void theCopyrightFileNamesTheJdkAndEveryBundledLibrary() {
        List<String> patterns = FILES.matcher(extract("--fsys-tarfile", DOCUMENTS + "copyright"))
                .results()
                .flatMap(field -> Stream.of(field.group(1).strip().split("\\s+")))
                // This pattern stands for Quorate's own files, and must not excuse a library.
                .filter(pattern -> !pattern.equals("*"))
                .toList();
        List<String> bundled = files().stream()
                .filter(file -> file.endsWith(".jar") || file.startsWith("usr/lib/quorate/runtime/"))
                .filter(file -> !file.startsWith("usr/lib/quorate/dist/lib/quorate-"))
                .toList();

        assertThat(bundled).contains("usr/lib/quorate/runtime/bin/java");
        assertThat(bundled)
                .filteredOn(file -> patterns.stream().noneMatch(pattern -> matches(pattern, file)))
                .as("files that packaging/debian/copyright does not name")
                .isEmpty();
        assertThat(patterns)
                .filteredOn(pattern -> bundled.stream().noneMatch(file -> matches(pattern, file)))
                .as("patterns of packaging/debian/copyright that match nothing")
                .isEmpty();
    }

    @Test
    void itHasTheChangelogTheSecurityPolicyAndTheBenchmarkPage() {
        assertThat(files()).contains(DOCUMENTS + "CHANGELOG.md", DOCUMENTS + "SECURITY.md", DOCUMENTS + "benchmark.md");
    }

    @Test
    void theDoctorHasNoScriptsAndOnlyPathsOfItsOwn() {
        String doctor = MachinePool.doctorPackage().toString();
        String list = "dpkg-deb \"$1\" \"$2\" | tar -t | grep -v '/$'";
        assertThat(ExternalCommand.of("sh", "-c", list, "-", "--ctrl-tarfile", doctor)
                        .output()
                        .lines())
                .containsExactly("./control", "./md5sums");
        assertThat(ExternalCommand.of("sh", "-c", list, "-", "--fsys-tarfile", doctor)
                        .output()
                        .lines())
                .contains("./usr/bin/quorate-doctor", "./usr/share/man/man8/quorate-doctor.8.gz")
                .allMatch(path -> path.matches("\\./usr/(bin/|lib/|share/.*)quorate-doctor.*"));
        assertThat(ExternalCommand.of("dpkg-deb", "--field", doctor).output())
                .doesNotContain("Conflicts:", "Breaks:", "Replaces:", "Provides:");
        assertThat(files()).noneMatch(path -> path.contains("quorate-doctor"));
    }

    /** In a copyright file, an asterisk also matches slashes. */
    private static boolean matches(String pattern, String file) {
        return FileSystems.getDefault()
                .getPathMatcher("glob:" + pattern.replace("*", "**"))
                .matches(Path.of(file));
    }

    /** Returns the package's regular files outside of /etc, without their leading slash. */
    private static List<String> files() {
        return extract("--ctrl-tarfile", "md5sums")
                .lines()
                .map(line -> line.split(" +", 2)[1])
                .toList();
    }

    private static String extract(String archive, String file) {
        ExternalCommand.Outcome outcome = ExternalCommand.of(
                        "sh",
                        "-c",
                        "dpkg-deb \"$1\" \"$2\" | tar -xO \"./$3\"",
                        "-",
                        archive,
                        MachinePool.debianPackage().toString(),
                        file)
                .run(LIMIT_SECONDS);
        assertThat(outcome.exit()).as(outcome.stderr()).isZero();
        return outcome.stdout();
    }

    @Test
    void theIndexListsAllPackagesWithTheirChecksums() {
        Path directory = MachinePool.debianPackage().toAbsolutePath().resolveSibling(".");
        assertThat(ExternalCommand.of(
                                "env",
                                "-C",
                                directory.toString(),
                                "sh",
                                "-c",
                                "awk '/^Filename:/ { name = $2 } /^SHA256:/ { print $2, name }' Packages | sha256sum -c")
                        .output())
                .containsPattern("quorate_.*: OK")
                .containsPattern("quorate-doctor_.*: OK")
                .containsPattern("quorate-proxmox_.*: OK");
    }
}
