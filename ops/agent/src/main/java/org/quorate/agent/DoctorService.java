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

/** Collects facts on behalf of {@code quorate doctor} on this machine. */
final class DoctorService {
    /** The delay before the warm-up, so that services that started at the same time get the CPU first. */
    private static final Duration BEFORE_REHEARSAL = Duration.ofSeconds(20);

    private static final int NICEST = 19;

    private DoctorService() {}

    static void start(Gatherer gatherer, boolean isForAllUsers, Operator log) {
        try {
            var _ = new SurveyServer(asksOthers -> new MachineSurvey(gatherer, asksOthers), log::warn)
                    .listen(SurveyServer.SOCKET, isForAllUsers);
        } catch (IOException e) {
            log.warn("'quorate doctor' will be slower and see less without root, because " + SurveyServer.SOCKET
                    + " cannot be created: " + e.getMessage());
        }
        Thread.ofPlatform().daemon().name("rehearsal").start(() -> rehearse(log));
    }

    /** Warms up the code that collects facts. The first query matters most, and would otherwise run cold. */
    private static void rehearse(Operator log) {
        try {
            do {
                LinuxMachine.INSTANCE.time().pause(BEFORE_REHEARSAL);
            } while (!Files.exists(StandardPaths.COROSYNC_CONF));
            // The nice value applies to this thread and to the threads that it starts.
            Scheduling.nice(NICEST);
            MachineSurvey.rehearse(new Gatherer(Site.machine()).gather(BEFORE_REHEARSAL));
        } catch (IOException e) {
            log.warn("the warm-up failed, so the first 'quorate doctor' will be slow: " + e.getMessage());
        }
    }
}
