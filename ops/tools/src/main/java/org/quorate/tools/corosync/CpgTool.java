package org.quorate.tools.corosync;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.client.oneshot.CpgGroupEntry;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.tools.libqb.LibqbClusterAccess;

/** Implements corosync-cpgtool (spec 50 §17). */
public final class CpgTool {
    private static final int COLUMN = 10;

    private final ToolEnvironment environment;
    private final Groups groups;
    private String delimiter = "";
    private boolean escaped = true;
    private boolean namesOnly;

    /** Queries the daemon for its groups. */
    @FunctionalInterface
    interface Groups {
        List<CpgGroupEntry> list(boolean namesOnly) throws ClusterAccessException;
    }

    CpgTool(ToolEnvironment environment, Groups groups) {
        this.environment = environment;
        this.groups = groups;
    }

    public static CpgTool of(ToolEnvironment environment, LibqbClusterAccess.Connector connector) {
        return new CpgTool(environment, namesOnly -> {
            try (LibqbClusterAccess access = connector.connect(ToolEnvironment.STATE_BUDGET)) {
                return access.groups(namesOnly);
            }
        });
    }

    /** Returns the exit status. */
    public int run(List<String> arguments) {
        try {
            for (GetOpt.Option option : new GetOpt("corosync-cpgtool", "hd:ne", Map.of(), arguments).options()) {
                switch (option.letter()) {
                    case 'd' -> delimiter = option.argument().isEmpty() ? delimiter : firstByte(option.argument());
                    case 'n' -> namesOnly = true;
                    case 'e' -> escaped = false;
                    default -> {
                        environment.out().print(HelpText.of("cpgtool"));
                        return 0;
                    }
                }
            }
            List<CpgGroupEntry> entries = groups.list(namesOnly);
            environment.out().print(namesOnly ? names(entries) : delimiter.isEmpty() ? table(entries) : rows(entries));
            return 0;
        } catch (GetOpt.UsageException usageException) {
            environment.err().println(usageException.getMessage());
            return 1;
        } catch (ClusterAccessException failed) {
            environment
                    .err()
                    .println("Could not initialize corosync cpg API error "
                            + failed.status().number());
            return 1;
        }
    }

    private static String firstByte(String word) {
        return SurrogateEscape.decode(Arrays.copyOf(SurrogateEscape.encode(word), 1));
    }

    private String names(List<CpgGroupEntry> entries) {
        StringBuilder text = new StringBuilder();
        for (CpgGroupEntry entry : entries) {
            text.append(name(entry)).append(delimiter.isEmpty() ? "\n" : delimiter);
        }
        return text.append(delimiter.isEmpty() ? "" : "\n").toString();
    }

    private String rows(List<CpgGroupEntry> entries) {
        StringBuilder text = new StringBuilder(String.join(delimiter, "GRP_NAME", "PID", "NODEID\n"));
        for (CpgGroupEntry entry : entries) {
            text.append(String.join(
                            delimiter,
                            name(entry),
                            Integer.toUnsignedString(entry.pid()),
                            Integer.toUnsignedString(entry.nodeId())))
                    .append('\n');
        }
        return text.toString();
    }

    private String table(List<CpgGroupEntry> entries) {
        StringBuilder text = new StringBuilder("Group Name\t       PID\t   Node ID\n");
        String group = null;
        for (CpgGroupEntry entry : entries) {
            if (!entry.group().equals(group)) {
                group = entry.group();
                text.append(name(entry)).append('\n');
            }
            text.append("\t\t").append(column(entry.pid())).append('\t').append(column(entry.nodeId()));
            text.append(" (").append(String.join(" ", entry.addresses())).append(")\n");
        }
        return text.toString();
    }

    private static String column(int number) {
        String digits = Integer.toUnsignedString(number);
        return " ".repeat(COLUMN - digits.length()) + digits;
    }

    private String name(CpgGroupEntry entry) {
        if (!escaped) {
            return entry.group();
        }
        StringBuilder text = new StringBuilder();
        for (byte each : SurrogateEscape.encode(entry.group())) {
            if (each == '\\') {
                text.append("\\\\");
            } else if (each >= 0x20 && each < 0x7F) {
                text.append((char) each);
            } else {
                // corosync-cpgtool sign-extends the byte.
                text.append(each < 0 ? "\\xFFFFFF" : "\\x")
                        .append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return text.toString();
    }
}
