package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.daemons.process.QdeviceControlSocket;
import org.quorate.tools.corosync.GetOpt;

/** Implements corosync-qnetd-tool and corosync-qdevice-tool (spec 80 §10.1, §10.2). */
final class QdeviceStatusTool {
    private static final int UNREACHABLE = 3;
    private static final int REFUSED = 4;

    private QdeviceStatusTool() {}

    static int run(String name, List<String> words) throws GetOpt.UsageException, ToolExitException {
        boolean isServer = name.equals("qnetd-tool");
        SequencedMap<Character, String> options = QdeviceCommands.lastOfEach(
                new GetOpt("corosync-" + name, isServer ? "Hhlsvc:p:" : "Hhsvp:", Map.of(), words));
        String command =
                Map.of('H', "shutdown ", 'l', "list ", 's', "status ").get(QdeviceCommands.action(options, "Hls"));
        if (command == null) {
            return QdeviceCommands.usage(name);
        }
        String cluster = options.get('c');
        String line = command
                + (options.containsKey('v') ? "verbose " : "")
                + (cluster == null ? "" : "cluster \"" + cluster.replaceAll("[\"\\\\]", "\\\\$0") + "\" ")
                + '\n';
        Path socket = Path.of(options.getOrDefault(
                'p',
                (isServer ? QdeviceAdvancedSettings.ofServer() : QdeviceAdvancedSettings.ofDevice())
                        .text("local_socket_file")));
        String[] answer;
        try {
            answer = QdeviceControlSocket.ask(socket, line).split("\n", 2);
        } catch (IOException e) {
            throw new ToolExitException(
                    UNREACHABLE,
                    "corosync-" + name + ": Can't connect to "
                            + (isServer ? "qnetd socket (is QNetd" : "QDevice socket (is QDevice") + " running?): "
                            + e.getMessage());
        }
        ToolExitException.unless(
                answer.length == 2 && answer[0].matches("OK|Error"),
                UNREACHABLE,
                "corosync-" + name + ": Invalid status line");
        ToolExitException.unless(answer[0].equals("OK"), REFUSED, "Error: " + answer[1].stripTrailing());
        System.out.print(answer[1]);
        return 0;
    }
}
