package org.quorate.tools.qdevice;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.SettingValueParser;
import org.quorate.qdevice.daemons.QdeviceDaemon;
import org.quorate.qdevice.daemons.QnetdDaemon;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.qdevice.daemons.process.QdeviceDaemonRunner;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.WireCodedEnum;
import org.quorate.tools.corosync.GetOpt;

/** Parses the command lines of corosync-qdevice and corosync-qnetd, and starts them (spec 80 §10.3). */
final class QdeviceDaemonCommands {
    private QdeviceDaemonCommands() {}

    static int device(List<String> words) throws GetOpt.UsageException, InvalidSettingException, IOException {
        GetOpt line = new GetOpt("corosync-qdevice", "dfhS:", Map.of(), words);
        if (QdeviceCommands.lastOfEach(line).containsKey('h')
                || !line.operands().isEmpty()) {
            return QdeviceCommands.usage("qdevice");
        }
        QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofDevice();
        return live("corosync-qdevice", line, advanced, (loop, log) -> new QdeviceDaemon(advanced, loop, log));
    }

    static int server(List<String> words) throws GetOpt.UsageException, InvalidSettingException, IOException {
        GetOpt line = new GetOpt("corosync-qnetd", "46dfhvl:p:s:c:m:S:", Map.of(), words);
        SequencedMap<Character, String> options = QdeviceCommands.lastOfEach(line);
        if (options.containsKey('h') || !line.operands().isEmpty()) {
            return QdeviceCommands.usage("qnetd");
        }
        if (options.containsKey('v')) {
            System.out.println("Corosync Qdevice Network Daemon, version '3.0.3'\n\nSupported algorithms: "
                    + listed(QnetAlgorithmType.values()) + "\nSupported message types: "
                    + listed(QnetMessageType.values()));
            return 1;
        }
        TlsMode tls = switch (options.getOrDefault('s', "on").toLowerCase(Locale.ROOT)) {
            case "on" -> TlsMode.SUPPORTED;
            case "off" -> TlsMode.UNSUPPORTED;
            case "req" -> TlsMode.REQUIRED;
            default -> throw new InvalidSettingException("tls must be one of on, off, req");
        };
        QnetdSettings settings = new QnetdSettings(
                options.getOrDefault('l', "*"),
                port(options),
                tls,
                SettingValueParser.flag(
                        options.getOrDefault('c', "on"), "client_cert_required should be on/yes/1, off/no/0"),
                (int) SettingValueParser.number(
                        options.getOrDefault('m', "0"),
                        0,
                        Integer.MAX_VALUE,
                        "max clients value " + options.get('m') + " is invalid"),
                QdeviceAdvancedSettings.ofServer());
        int ipVersion = Math.max(0, Character.digit(QdeviceCommands.action(options, "46"), 10));
        return live(
                "corosync-qnetd",
                line,
                settings.advanced(),
                (loop, log) -> new QnetdDaemon(settings, ipVersion, loop, log));
    }

    static int port(Map<Character, String> options) throws InvalidSettingException {
        return (int) SettingValueParser.number(
                options.getOrDefault('p', Integer.toString(QnetdSettings.PORT)),
                1,
                65535,
                "host port must be in range 1-65535");
    }

    private static String listed(WireCodedEnum[] constants) {
        return Stream.of(constants)
                .map(constant -> constant + " (" + constant.code() + ')')
                .collect(Collectors.joining(", "));
    }

    private static int live(
            String program,
            GetOpt line,
            QdeviceAdvancedSettings advanced,
            QdeviceDaemonRunner.DaemonFactory daemonFactory)
            throws InvalidSettingException, IOException {
        boolean runsHere = QdeviceDaemonRunner.IS_DETACHED
                || QdeviceCommands.lastOfEach(line).containsKey('f');
        int debug = 0;
        for (GetOpt.Option option : line.options()) {
            if (option.letter() == 'S') {
                advanced.set(option.argument(), warning -> {
                    // The process in the background parses the same options and would repeat the warning.
                    if (!QdeviceDaemonRunner.IS_DETACHED) {
                        System.err.println(program + ": " + warning);
                    }
                });
            } else if (option.letter() == 'd') {
                debug++;
            }
        }
        return runsHere
                ? QdeviceDaemonRunner.run(advanced, new QdeviceDaemonLog(program, debug), daemonFactory)
                : QdeviceDaemonRunner.startInBackground();
    }
}
