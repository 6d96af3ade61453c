package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Which watchdog the guard has chosen. The guard keeps this in a file while it runs, for the doctor and ha-manager.
 *
 * @param device the device and its driver, or an empty text if the guard has no reliable watchdog
 * @param refusals one line for each device or module that was passed over, with the reason and what to do
 */
public record WatchdogChoice(String device, List<String> refusals) {
    public static final Path FILE = Path.of("/run/quorate/watchdog");

    private static final String DEVICE = "device ";
    private static final String REFUSAL = "refusal ";

    public WatchdogChoice {
        refusals = refusals.stream().map(text -> text.replaceAll("\\s+", " ")).toList();
    }

    static WatchdogChoice parse(String text) {
        return new WatchdogChoice(String.join("", values(text, DEVICE)), values(text, REFUSAL));
    }

    private static List<String> values(String text, String key) {
        return text.lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .toList();
    }

    /** Replaces the file atomically. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(DEVICE).append(device).append('\n');
        refusals.forEach(refusal -> text.append(REFUSAL).append(refusal).append('\n'));
        Files.move(Files.writeString(Path.of(file + ".new"), text), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
