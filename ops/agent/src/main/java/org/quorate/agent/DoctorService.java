package org.quorate.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.quorate.diagnosis.gather.Gatherer;
import org.quorate.diagnosis.gather.MachineSurvey;
import org.quorate.diagnosis.gather.Site;
import org.quorate.diagnosis.gather.SurveyServer;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.posix.process.Scheduling;

/** What the service does for {@code quorate doctor} of its own machine. */
final class DoctorService {
    /** The services that were started with this one come first. */
    private static final Duration BEFORE_REHEARSAL = Duration.ofSeconds(20);

    private static final int NICEST = 19;

    private DoctorService() {}

    static void start(Gatherer gatherer, boolean isForAllUsers, Operator log) {
        try {
            var _ = new SurveyServer(asksOthers -> new MachineSurvey(gatherer, asksOthers), log::warn)
                    .listen(SurveyServer.SOCKET, isForAllUsers);
        } catch (IOException e) {
            log.warn("'quorate doctor' has to look for itself, for " + SurveyServer.SOCKET + " cannot be made: "
                    + e.getMessage());
        }
        Thread.ofPlatform().daemon().name("rehearsal").start(() -> rehearse(log));
    }

    /** The first question is the one that counts, and would find all code cold. */
    private static void rehearse(Operator log) {
        try {
            do {
                LinuxMachine.INSTANCE.time().pause(BEFORE_REHEARSAL);
            } while (!Files.exists(StandardPaths.COROSYNC_CONF));
            // of this thread, and those that it starts
            Scheduling.nice(NICEST);
            MachineSurvey.rehearse(new Gatherer(Site.machine()).gather(BEFORE_REHEARSAL));
        } catch (IOException e) {
            log.warn("the doctor's first answer will be slow: " + e.getMessage());
        }
    }
}
