package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A recorded command of Proxmox's pvecm and its output, with the addresses replaced by those of the test machines. */
record RecordedPvecmCommand(int machine, String line, String stdout, String stderr, int exit) {
    /** The recordings are of pve-cluster 9.1.6, which had no cluster ID. */
    private static final String CLUSTER_ID = "31 1 -r--r----- 1 root www-data 21 Nov 22 07:38 /etc/pve/cluster-id\n";

    static List<RecordedPvecmCommand> of(String file) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/pvecm", file))
                .replace("10.70.0.", "10.77.0.")
                .replace("10.71.0.", "10.77.1.");
        return Pattern.compile("(?ms)^\\[pvhp(\\d)]# ([^\n]*)\n(.*?)^rc=(\\d+)")
                .matcher(text)
                .results()
                .map(step -> new RecordedPvecmCommand(
                        Integer.parseInt(step.group(1)),
                        step.group(2),
                        stream(step.group(3), "1| "),
                        stream(step.group(3), "2| "),
                        Integer.parseInt(step.group(4))))
                .toList();
    }

    private static String stream(String lines, String mark) {
        return lines.lines()
                .filter(line -> line.startsWith(mark))
                .map(line -> line.substring(mark.length()) + '\n')
                .collect(Collectors.joining());
    }

    /**
     * Runs the command, and compares its output with the recording.
     *
     * @param prefix text to put before the command line, such as an environment variable
     */
    void replay(MachinePool room, String prefix) {
        ExternalCommand.Outcome now = room.machine(machine).run(prefix + line);
        assertThat(now.stderr()).as(line).isEqualTo(stderr);
        String expected = line.equals("find /etc/pve -ls") ? stdout + CLUSTER_ID : stdout;
        assertThat(steady(now.stdout())).as(line).isEqualTo(steady(expected));
        assertThat(now.exit()).as(line).isEqualTo(exit);
    }

    /** Masks times, ring ids, random values, and the address of link 1, which only Quorate's certificates name. It reduces a file listing to modes, owners and names. */
    private String steady(String text) {
        if (line.startsWith("find")) {
            return text.lines()
                    // Only Quorate has this list (docs/reference/differences.md 55).
                    .filter(entry -> !entry.contains("/etc/pve/priv/proving-nodes"))
                    .map(entry -> entry.replaceFirst("^ *\\d+ +\\d+ (\\S+) +\\d+ (\\S+) +(\\S+) [^/]*", "$1 $2 $3 "))
                    .sorted()
                    .collect(Collectors.joining("\n"));
        }
        return text.replaceAll(
                "(?m)^ *(Date:|Ring ID:|Serial Number:|Not Before|Not After|(\\p{XDigit}{2}:)+).*\n|OU = [0-9a-f-]{36}|AAAA\\S+|, IP Address:10.77.1.\\d",
                "");
    }
}
