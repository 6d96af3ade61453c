package org.quorate.tools.qdevice;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.SettingText;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.daemons.DeviceDaemon;
import org.quorate.qdevice.daemons.ServerDaemon;
import org.quorate.qdevice.daemons.process.DaemonLife;
import org.quorate.qdevice.daemons.process.DaemonLog;
import org.quorate.qdevice.server.ServerSettings;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.Coded;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.tools.corosync.GetOpt;

/** Parses the command lines of corosync-qdevice and corosync-qnetd, and starts them (spec 80 §10.3). */
final class DaemonCommands {
    private DaemonCommands() {}

    static int device(List<String> words) throws GetOpt.Unusable, UnusableSetting, IOException {
        GetOpt line = new GetOpt("corosync-qdevice", "dfhS:", Map.of(), words);
        if (QdeviceCommands.lastOfEach(line).containsKey('h')
                || !line.operands().isEmpty()) {
            return QdeviceCommands.usage("qdevice");
        }
        AdvancedSettings advanced = AdvancedSettings.ofDevice();
        return live("corosync-qdevice", line, advanced, (loop, log) -> new DeviceDaemon(advanced, loop, log));
    }

    static int server(List<String> words) throws GetOpt.Unusable, UnusableSetting, IOException {
        GetOpt line = new GetOpt("corosync-qnetd", "46dfhvl:p:s:c:m:S:", Map.of(), words);
        SequencedMap<Character, String> options = QdeviceCommands.lastOfEach(line);
        if (options.containsKey('h') || !line.operands().isEmpty()) {
            return QdeviceCommands.usage("qnetd");
        }
        if (options.containsKey('v')) {
            System.out.println("Corosync Qdevice Network Daemon, version '3.0.3'\n\nSupported algorithms: "
                    + listed(Algorithm.values()) + "\nSupported message types: " + listed(MessageKind.values()));
            return 1;
        }
        TlsMode tls = switch (options.getOrDefault('s', "on").toLowerCase(Locale.ROOT)) {
            case "on" -> TlsMode.SUPPORTED;
            case "off" -> TlsMode.UNSUPPORTED;
            case "req" -> TlsMode.REQUIRED;
            default -> throw new UnusableSetting("tls must be one of on, off, req");
        };
        ServerSettings settings = new ServerSettings(
                options.getOrDefault('l', "*"),
                port(options),
                tls,
                SettingText.flag(options.getOrDefault('c', "on"), "client_cert_required should be on/yes/1, off/no/0"),
                (int) SettingText.number(
                        options.getOrDefault('m', "0"),
                        0,
                        Integer.MAX_VALUE,
                        "max clients value " + options.get('m') + " is invalid"),
                AdvancedSettings.ofServer());
        int ipVersion = Math.max(0, Character.digit(QdeviceCommands.action(options, "46"), 10));
        return live(
                "corosync-qnetd",
                line,
                settings.advanced(),
                (loop, log) -> new ServerDaemon(settings, ipVersion, loop, log));
    }

    static int port(Map<Character, String> options) throws UnusableSetting {
        return (int) SettingText.number(
                options.getOrDefault('p', Integer.toString(ServerSettings.PORT)),
                1,
                65535,
                "host port must be in range 1-65535");
    }

    private static String listed(Coded[] constants) {
        return Stream.of(constants)
                .map(constant -> constant + " (" + constant.code() + ')')
                .collect(Collectors.joining(", "));
    }

    private static int live(String program, GetOpt line, AdvancedSettings advanced, DaemonLife.Start start)
            throws UnusableSetting, IOException {
        boolean runsHere =
                DaemonLife.IS_DETACHED || QdeviceCommands.lastOfEach(line).containsKey('f');
        int debug = 0;
        for (GetOpt.Option option : line.options()) {
            if (option.letter() == 'S') {
                advanced.set(option.argument(), warning -> {
                    // The process in the background parses the same options and would repeat the warning.
                    if (!DaemonLife.IS_DETACHED) {
                        System.err.println(program + ": " + warning);
                    }
                });
            } else if (option.letter() == 'd') {
                debug++;
            }
        }
        return runsHere
                ? DaemonLife.run(advanced, new DaemonLog(program, debug), start)
                : DaemonLife.startInBackground();
    }
}
