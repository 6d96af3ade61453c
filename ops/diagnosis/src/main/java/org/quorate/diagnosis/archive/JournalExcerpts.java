package org.quorate.diagnosis.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.probe.JournalMatches;
import org.quorate.host.StandardPaths;
import org.quorate.host.Subprocess;
import org.quorate.posix.process.UnixAccounts;

/**
 * The end of the systemd journal of each of the cluster's units on this machine. The text may contain secrets.
 *
 * @param byUnit has no entry for a unit that has logged nothing
 * @param missing what could not be read, and why
 */
public record JournalExcerpts(Map<String, String> byUnit, List<String> missing) {
    public static final int MAX_LINES = 1000;

    private static final int MAX_CHARACTERS = 512 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final List<String> UNITS = List.of(
            "corosync",
            "pve-cluster",
            "quorate-api",
            "corosync-qdevice",
            "corosync-qnetd",
            "corosync-notifyd",
            "quorate-ha",
            "watchdog-mux",
            "pve-ha-crm",
            "pve-ha-lrm");

    public static JournalExcerpts none(String reason) {
        return new JournalExcerpts(Map.of(), List.of("the journals: " + reason));
    }

    public static JournalExcerpts read() {
        if (!Files.isDirectory(StandardPaths.SYSTEMD_MARKER)) {
            return none("this machine does not run systemd");
        }
        Map<String, String> byUnit = new LinkedHashMap<>();
        List<String> missing = new ArrayList<>();
        for (String unit : UNITS) {
            try {
                String text = journal(unit);
                if (!text.isEmpty()) {
                    byUnit.put(unit, text);
                }
            } catch (Subprocess.TimedOutException late) {
                // The other units are in the same files, and would take as long.
                missing.add("the journals of " + unit + " and the units after it: journalctl did not finish within "
                        + TIMEOUT.toSeconds() + " s");
                break;
            } catch (IOException failed) {
                missing.add("the journal of " + unit + ": " + failed.getMessage());
            }
        }
        // Depending on its version, journalctl fails or prints nothing for a user who may not read the system's
        // journal.
        return byUnit.isEmpty() && UnixAccounts.effectiveUser() != 0
                ? none("only root and the group systemd-journal can read them")
                : new JournalExcerpts(byUnit, missing);
    }

    private static String journal(String unit) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("journalctl", "--quiet", "--no-pager", "--output=short-iso-precise", "--lines=" + MAX_LINES));
        command.addAll(JournalMatches.about(unit));
        command.addAll(List.of("+", "_UID=0", "COREDUMP_UNIT=" + unit + ".service"));
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(command), new byte[0], TIMEOUT);
        if (result.status() != 0) {
            throw new IOException("journalctl exited with status " + result.status() + ": "
                    + result.errors().strip());
        }
        String text = new String(result.output(), UTF_8);
        // The cut is made between lines, because half a line could have a secret without the word that marks it.
        int cut = text.length() <= MAX_CHARACTERS ? -1 : text.indexOf('\n', text.length() - MAX_CHARACTERS);
        return text.substring(cut + 1);
    }
}
