package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.history.CodedLogLine;
import org.quorate.diagnosis.history.LogFileParser;
import org.quorate.diagnosis.history.ServiceEventExtractor;
import org.quorate.diagnosis.history.ServiceLogParser;
import org.quorate.host.EventLogFile;

/** Reads the events of the cluster file system and of the QDevice: from Quorate's event logs or, for other daemons, from the journal. */
final class ServiceLogProbe {
    private ServiceLogProbe() {}

    static List<LoggedEvent> files(NodePaths nodePaths, List<ProcessFacts> programs, ProbeDeadline deadline)
            throws IOException {
        boolean isOriginal =
                programs.stream().anyMatch(each -> each.name().equals(ProcessFacts.FILES) && !each.isQuorate());
        if (!isOriginal && Files.notExists(nodePaths.database())) {
            return List.of();
        }
        Path log = nodePaths.filesDirectory().resolve(EventLogFile.NAME);
        return ServiceEventExtractor.events(
                Kind.FILES,
                isOriginal || Files.notExists(log)
                        ? journal(nodePaths, "pmxcfs", ServiceLogParser::pmxcfs, deadline)
                        : eventLog(log));
    }

    /** Also reads the event log of a QDevice that has since been removed from corosync.conf. */
    static List<LoggedEvent> device(NodePaths nodePaths, CorosyncSettings settings, ProbeDeadline deadline)
            throws IOException {
        Path log = nodePaths.stateDirectory(settings).resolve(EventLogFile.QDEVICE_NAME);
        return ServiceEventExtractor.events(
                Kind.DEVICE,
                settings.hasDevice() && Files.notExists(log)
                        ? journal(nodePaths, "corosync-qdevice", ServiceLogParser::qdevice, deadline)
                        : eventLog(log));
    }

    private static List<CodedLogLine> eventLog(Path log) throws IOException {
        return LogFileParser.history(CorosyncLogProbe.tail(log.resolveSibling(log.getFileName() + ".1"))
                + '\n'
                + CorosyncLogProbe.tail(log));
    }

    private static List<CodedLogLine> journal(
            NodePaths nodePaths, String identifier, Function<String, List<CodedLogLine>> parser, ProbeDeadline deadline)
            throws IOException {
        return parser.apply(CorosyncLogProbe.journal(nodePaths, identifier, "debug", deadline));
    }
}
