package org.quorate.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Error Prone and NullAway on the code of all modules, tests included. One compiler checks everything, because
 * Maven would load the checkers again for each of its compilations, which takes longer than the checks.
 * {@code -Dquorate.modules=FOLDER,…} limits the modules.
 */
class ErrorProneTest {
    private static final String CHECKERS = String.join(
            " ",
            "-Xplugin:ErrorProne",
            "-XepDisableWarningsInGeneratedCode",
            "-Xep:NullAway:ERROR",
            "-XepOpt:NullAway:OnlyNullMarked=true",
            "-Xep:UnusedVariable:ERROR",
            "-Xep:ArrayRecordComponent:OFF",
            "-Xep:BooleanLiteral:OFF",
            "-Xep:EffectivelyPrivate:OFF",
            "-Xep:EqualsGetClass:OFF",
            "-Xep:EscapedEntity:OFF",
            "-Xep:ImmutableEnumChecker:OFF",
            "-Xep:IntLongMath:OFF",
            "-Xep:InvalidBlockTag:OFF",
            "-Xep:LabelledBreakTarget:OFF",
            "-Xep:MissingSummary:OFF",
            "-Xep:NarrowCalculation:OFF",
            "-Xep:StatementSwitchToExpressionSwitch:OFF",
            "-Xep:StringSplitter:OFF",
            "-Xep:UnnecessaryParentheses:OFF");

    @TempDir
    private Path work;

    private record Outcome(int exit, String output) {}

    @Test
    void theCheckersFindNothing() throws IOException, InterruptedException {
        String chosen = System.getProperty("quorate.modules", ".*").replace(',', '|');
        List<Path> sources = new ArrayList<>();
        for (SourceModule module : SourceModule.ALL) {
            if (module.folder().matches(chosen)) {
                addSources(SourceModule.ROOT.resolve(module.folder()), sources);
            }
        }
        assertThat(sources).isNotEmpty();

        Outcome outcome = compile(sources);

        assertThat(outcome.exit()).as(outcome.output()).isZero();
        assertThat(outcome.output()).doesNotContain("warning:");
    }

    @Test
    void bothCheckersAreOn() throws IOException, InterruptedException {
        Path source = Files.writeString(work.resolve("Faulty.java"), """
                package org.quorate.base;

                class Faulty {
                    String name(int unused) {
                        "text".strip();
                        return null;
                    }
                }
                """);

        Outcome outcome = compile(List.of(source));

        assertThat(outcome.exit()).isOne();
        assertThat(outcome.output()).contains("[ReturnValueIgnored]", "[NullAway]");
    }

    private static void addSources(Path module, List<Path> sources) throws IOException {
        Path main = module.resolve("src/main/java");
        for (Path root : List.of(main, module.resolve("src/test/java"))) {
            if (Files.exists(root)) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                            // A package may have only one package-info.java in a compilation.
                            .filter(file -> root.equals(main) || !Files.exists(main.resolve(root.relativize(file))))
                            .forEach(sources::add);
                }
            }
        }
    }

    private Outcome compile(List<Path> sources) throws IOException, InterruptedException {
        String classPath = System.getProperty("java.class.path");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "javac").toString());
        // The optimizing compiler would take more CPU time than it saves.
        command.addAll(List.of(
                "-J-XX:+UseSerialGC",
                "-J-XX:+UseTransparentHugePages",
                "-J-Xms1500m",
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:ReservedCodeCacheSize=200m"));
        // The checkers use the compiler's internals, as the formatter in Maven does.
        Files.readAllLines(SourceModule.ROOT.resolve(".mvn/jvm.config")).stream()
                .filter(option -> option.startsWith("--add-"))
                .forEach(option -> command.add("-J" + option));
        // With -Werror, the first warning would hide the findings in all later files.
        command.addAll(List.of("-cp", classPath, "-processorpath", classPath, "-proc:none", CHECKERS));
        // Maven has written the classes already, so the compiler stops after the checks.
        command.addAll(List.of(
                "-XDcompilePolicy=byfile",
                "--should-stop=ifError=FLOW",
                "--should-stop=ifNoError=FLOW",
                "-XDaddTypeAnnotationsToSymbol=true"));
        Path list = Files.write(
                work.resolve("sources"),
                sources.stream().map(source -> "\"" + source + '"').toList());
        command.addAll(List.of("-d", work.toString(), "@" + list));
        Process javac = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(javac.getInputStream().readAllBytes(), UTF_8);
        return new Outcome(javac.waitFor(), output);
    }
}
