package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.tools.corosync.GetOpt;
import org.quorate.tools.corosync.HelpText;

/**
 * Runs the six programs of corosync-qdevice and corosync-qnetd, by their names without the prefix {@code corosync-}.
 */
public final class QdeviceCommands {
    /** A short description of each program, by name. */
    public static final Map<String, String> PURPOSES = Map.of(
            "qdevice",
            "run this node's QDevice daemon",
            "qnetd",
            "run qnetd, the QDevice server",
            "qdevice-tool",
            "show the status of the QDevice, or stop it",
            "qnetd-tool",
            "show the status of qnetd, or stop it",
            "qdevice-net-certutil",
            "create a node's QDevice certificate store",
            "qnetd-certutil",
            "create qnetd's CA and sign certificates");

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
                            ? QnetdInviteCommand.run(words.subList(1, words.size()))
                            : QdeviceDaemonCommands.server(words);
                case "qdevice" -> QdeviceDaemonCommands.device(words);
                case "qnetd-certutil" -> QdeviceCertutil.ofServer(words);
                case "qdevice-net-certutil" -> QdeviceCertutil.ofNode(words);
                default -> QdeviceStatusTool.run(name, words);
            };
        } catch (GetOpt.UsageException e) {
            System.err.println(e.getMessage());
            return usage(name);
        } catch (ToolExitException e) {
            System.err.println(e.getMessage());
            return e.status;
        } catch (IOException | InvalidSettingException | InvalidPathException e) {
            System.err.println("corosync-" + name + ": " + QdeviceDaemonLog.reason(e));
            return 1;
        }
    }

    static int usage(String name) {
        System.out.print(HelpText.of(name));
        return 1;
    }

    /** Returns the argument of each option that was given, in the order of their last use. */
    static SequencedMap<Character, String> lastOfEach(GetOpt line) {
        SequencedMap<Character, String> options = new LinkedHashMap<>();
        line.options().forEach(option -> options.putLast(option.letter(), option.argument()));
        return options;
    }

    /** Returns the last of these options that was given, or {@code h} if none was given or {@code -h} was. */
    static char action(SequencedMap<Character, String> options, String letters) {
        return options.containsKey('h')
                ? 'h'
                : options.sequencedKeySet().reversed().stream()
                        .filter(letter -> letters.indexOf(letter) >= 0)
                        .findFirst()
                        .orElse('h');
    }
}
