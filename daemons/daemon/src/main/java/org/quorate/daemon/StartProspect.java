package org.quorate.daemon;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Subsystem;
import org.quorate.config.audit.Rehearsal;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationRemarks;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ConfigurationTest.Failure;
import org.quorate.engine.Node;

/**
 * What a start with a configuration that was read would come to.
 *
 * @param notices warnings and errors, in order
 * @param failure how it would end, or {@code null} if the node would run
 */
public record StartProspect(
        List<ConfigurationNotice> notices, @Nullable Failure failure) {
    static StartProspect of(ConfigurationResult result) {
        if (!(result instanceof ConfigurationResult.Accepted accepted)) {
            return new StartProspect(List.of(), null);
        }
        List<ConfigurationNotice> notices = new ArrayList<>(
                ConfigurationRemarks.of(accepted.map(), accepted.configuration().cluster()));
        String recording = RecordingSize.of(accepted.map()).remark();
        if (recording != null) {
            notices.add(new ConfigurationNotice(Subsystem.MAIN, Level.WARNING, recording));
        }
        String unsupported = Node.unsupported(accepted.configuration().cluster());
        if (unsupported != null) {
            return refused(notices, unsupported, "Daemon.refuseUnsupported");
        }
        if (!ProcessPrivileges.isPriorityValid(accepted.configuration().system())) {
            return refused(
                    notices, invalidPriority(accepted.configuration().system().priority()), "Daemon.failPriority");
        }
        StartRehearsal rehearsal = StartRehearsal.of(accepted);
        notices.addAll(rehearsal.errors());
        return new StartProspect(
                notices,
                rehearsal.exitStatus() == 0 ? null : new Failure(rehearsal.exitStatus(), rehearsal.exitPlace()));
    }

    /** The same for {@code quorate config check}: a {@link Rehearsal}. */
    public static Rehearsal.Outcome rehearse(ConfigurationResult.Accepted accepted) {
        StartProspect prospect = of(accepted);
        List<String> texts =
                prospect.notices.stream().map(ConfigurationNotice::text).toList();
        return prospect.failure == null
                ? new Rehearsal.Outcome(null, texts)
                : new Rehearsal.Outcome(texts.getLast(), List.of());
    }

    static String invalidPriority(String value) {
        return "Priority value " + value + " is invalid";
    }

    private static StartProspect refused(List<ConfigurationNotice> notices, String reason, String place) {
        notices.add(new ConfigurationNotice(Subsystem.MAIN, Level.ERROR, reason));
        return new StartProspect(notices, new Failure(ExitStatus.CONFIGURATION, place));
    }
}
