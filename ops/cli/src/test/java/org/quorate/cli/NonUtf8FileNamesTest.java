package org.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that files whose names are not valid UTF-8 are handled like any other file. */
class NonUtf8FileNamesTest {
    /** Two names that differ in one byte, which is invalid UTF-8 in both. A lossy decoding would make them equal. */
    private static final String PLANS = "Pl\udce4ne.txt";

    private static final String PLUNDER = "Pl\udcfcne.txt";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    private final InputStream realIn = System.in;

    @SuppressWarnings("NullAway.Init")
    private InProcessPmxcfs served;

    @BeforeEach
    void serve() throws Exception {
        served = InProcessPmxcfs.in(directory);
        assertThat(fs("mkdir", "B\udcfcro")).as(console.err()).isZero();
        put(PLANS, "a");
        put(PLUNDER, "b");
        put("B\udcfcro/Gr\u00fc\u00dfe", "c");
    }

    @AfterEach
    void end() throws Exception {
        System.setIn(realIn);
        served.close();
    }

    private int fs(String command, String... arguments) {
        console.clear();
        List<String> words = new ArrayList<>(
                List.of("fs", command, "--socket", directory.resolve("socket").toString()));
        words.addAll(List.of(arguments));
        return Main.execute(words.toArray(String[]::new));
    }

    private void put(String path, String content) {
        System.setIn(new ByteArrayInputStream(content.getBytes(UTF_8)));
        assertThat(fs("put", path)).as(console.err()).isZero();
    }

    private String cat(String path) {
        assertThat(fs("cat", path)).as(console.err()).isZero();
        return console.out();
    }

    /** Returns the content of each file by its raw name, with one character per byte. */
    private static Map<String, String> files(Path top) throws Exception {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(top)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                String uri = each.toUri().getRawPath();
                files.put(uri.substring(top.toUri().getRawPath().length()), Files.readString(each));
            }
        }
        return files;
    }

    @Test
    void theyAreReadRenamedAndRemoved() throws Exception {
        assertThat(cat(PLANS)).isEqualTo("a");
        assertThat(cat(PLUNDER)).isEqualTo("b");
        assertThat(fs("ls", "-R")).isZero();
        assertThat(console.out()).contains(PLANS, PLUNDER, "B\udcfcro/Gr\u00fc\u00dfe");
        assertThat(fs("ls", "--json")).isZero();
        List<String> paths = new ArrayList<>();
        for (JsonNode each : new ObjectMapper().readTree(console.out()).get("entries")) {
            paths.add(each.get("path").asText());
        }
        assertThat(paths).containsExactly("B\udcfcro", PLANS, PLUNDER);
        assertThat(console.out()).contains("Pl\\udce4ne.txt");
        assertThat(fs("mv", PLANS, "plans.txt")).as(console.err()).isZero();
        assertThat(fs("log", "plans.txt")).isZero();
        assertThat(console.out()).contains("renamed from " + PLANS);
        assertThat(fs("rm", PLUNDER, "B\udcfcro/Gr\u00fc\u00dfe", "B\udcfcro"))
                .as(console.err())
                .isZero();
        assertThat(fs("cat", PLUNDER)).isEqualTo(1);
        assertThat(console.err()).contains("'" + PLUNDER + "': no such file or directory");
    }

    @Test
    void copiesHaveTheirBytes() throws Exception {
        Path copy = directory.resolve("copy");
        assertThat(fs("export", copy.toString())).as(console.err()).isZero();
        assertThat(files(copy))
                .isEqualTo(Map.of("Pl%E4ne.txt", "a", "Pl%FCne.txt", "b", "B%FCro/Gr%C3%BC%C3%9Fe", "c"));
        assertThat(fs("rm", PLANS)).isZero();
        assertThat(fs("import", copy.toString())).as(console.err()).isZero();
        assertThat(console.out()).isEqualTo(PLANS + "\n1 written\n");
        assertThat(cat(PLANS)).isEqualTo("a");

        Path backup = directory.resolve("backup.db");
        assertThat(fs("backup", backup.toString())).as(console.err()).isZero();
        console.clear();
        assertThat(Main.execute("fs", "cat", "--database", backup.toString(), PLUNDER))
                .isZero();
        assertThat(console.out()).isEqualTo("b");
    }

    /** A local directory can have such a name too. */
    @Test
    void targetsAreGivenInBytes() throws Exception {
        String copy = directory + "/Sicherung \udce4";
        assertThat(fs("export", copy)).as(console.err()).isZero();
        assertThat(fs("import", "--dry-run", copy)).as(console.err()).isZero();
        assertThat(console.out()).isEqualTo("0 would be written\n");
    }

    @Test
    void wordsOfTheCommandLineHaveTheirBytes() {
        assertThat(RawArguments.split("java\0cat\0\0Pl\u00e4ne\0".getBytes(ISO_8859_1)))
                .containsExactly("java", "cat", "", "Pl\udce4ne");
    }
}
