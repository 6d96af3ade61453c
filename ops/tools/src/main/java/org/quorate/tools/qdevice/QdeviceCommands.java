package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.daemons.process.DaemonLog;
import org.quorate.tools.corosync.GetOpt;
import org.quorate.tools.corosync.HelpText;

/** The six programs of corosync-qdevice and corosync-qnetd, by their names without {@code corosync-}. */
public final class QdeviceCommands {
    /** With what each is for. */
    public static final Map<String, String> PURPOSES = Map.of(
            "qdevice", "the quorum device of a node",
            "qnetd", "the server of quorum devices",
            "qdevice-tool", "show or stop the quorum device",
            "qnetd-tool", "show or stop the server of quorum devices",
            "qdevice-net-certutil", "make a node's certificate store",
            "qnetd-certutil", "make the server's certificate store, and sign");

    private QdeviceCommands() {}

    public static String help(String name) {
        return HelpText.of(name) + (name.equals("qnetd") ? '\n' + HelpText.of("qnetd-invite") : "");
    }

    /** Returns the exit status. */
    public static int run(String name, List<String> words) {
        try {
            return switch (name) {
                case "qnetd" ->
                    words.indexOf("invite") == 0
                            ? Inviting.run(words.subList(1, words.size()))
                            : DaemonCommands.server(words);
                case "qdevice" -> DaemonCommands.device(words);
                case "qnetd-certutil" -> Certutil.ofServer(words);
                case "qdevice-net-certutil" -> Certutil.ofNode(words);
                default -> StatusTool.run(name, words);
            };
        } catch (GetOpt.Unusable e) {
            System.err.println(e.getMessage());
            return usage(name);
        } catch (Complaint e) {
            System.err.println(e.getMessage());
            return e.status;
        } catch (IOException | UnusableSetting | InvalidPathException e) {
            System.err.println("corosync-" + name + ": " + DaemonLog.reason(e));
            return 1;
        }
    }

    static int usage(String name) {
        System.out.print(HelpText.of(name));
        return 1;
    }

    /** The argument of each option that is given, in the order of their last use. */
    static SequencedMap<Character, String> lastOfEach(GetOpt line) {
        SequencedMap<Character, String> options = new LinkedHashMap<>();
        line.options().forEach(option -> options.putLast(option.letter(), option.argument()));
        return options;
    }

    /** The last of these options; {@code h} if there is none, or if that is given. */
    static char action(SequencedMap<Character, String> options, String letters) {
        return options.containsKey('h')
                ? 'h'
                : options.sequencedKeySet().reversed().stream()
                        .filter(letter -> letters.indexOf(letter) >= 0)
                        .findFirst()
                        .orElse('h');
    }
}
