package org.quorate.simulation.transcript;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/**
 * A transcript file. It has a description, the scenario after a line {@code == script}, and the complete expected
 * output after a line {@code == trace}. The script may have three extra kinds of lines: {@code from 9s} omits earlier
 * events, {@code logs TOTEM debug} adds log lines, and {@code everything} also prints repeated packets.
 */
record ProtocolTranscript(Path file, String prose, String script, List<String> trace) {
    private static final String SCRIPT = "== script\n";
    private static final String TRACE = "== trace\n";

    static ProtocolTranscript read(Path file) {
        try {
            String text = Files.readString(file);
            int script = text.indexOf(SCRIPT);
            int trace = text.indexOf(TRACE);
            if (script < 0) {
                throw new IllegalArgumentException(file + " has no line '== script'");
            }
            String end = trace < 0 ? "" : text.substring(trace + TRACE.length());
            return new ProtocolTranscript(
                    file,
                    text.substring(0, script),
                    text.substring(script + SCRIPT.length(), trace < 0 ? text.length() : trace),
                    end.lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(List<String> newTrace) throws IOException {
        Files.writeString(file, prose + SCRIPT + script + TRACE + String.join("\n", newTrace) + "\n");
    }

    /** Runs the script and returns the actual trace. */
    List<String> run() throws ScenarioSyntaxException {
        long fromNanos = 0;
        boolean everything = false;
        Map<LogSubsystem, Level> logs = new EnumMap<>(LogSubsystem.class);
        StringBuilder scenario = new StringBuilder();
        for (String line : script.lines().toList()) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "from" -> fromNanos = Duration.parse("PT" + words[1]).toNanos();
                case "everything" -> everything = true;
                case "logs" ->
                    logs.put(LogSubsystem.valueOf(words[1]), Level.valueOf(words[2].toUpperCase(Locale.ROOT)));
                default -> scenario.append(line).append('\n');
            }
        }
        Scenario parsed = ScenarioParser.parse(scenario.toString());
        TranscriptRecorder recorder = new TranscriptRecorder(fromNanos, everything, logs);
        new ScenarioRun(parsed, parsed.setup().plan()::build, recorder).run();
        return recorder.lines();
    }

    @Override
    public String toString() {
        return file.getFileName().toString();
    }
}
