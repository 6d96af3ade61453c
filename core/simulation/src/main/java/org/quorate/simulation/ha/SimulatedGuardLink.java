package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.spi.GuardLink;

/** One daemon's socket to the guard. A guard that was paused still carries out the requests whose senders have given up. */
record SimulatedGuardLink(HaSimulation all, HaMachine machine) implements GuardLink {
    private static final long PATIENCE_NANOS = 3 * HaSimulation.SECOND;

    @Override
    public Optional<GuardStatus> send(GuardRequest request) {
        SimulatedThread thread = all.threads().current();
        thread.enter(request instanceof GuardRequest.Query ? CallKind.CALL : CallKind.WATCHDOG);
        SimulatedGuardProcess process = machine.guardProcess();
        if (process == null) {
            return Optional.empty();
        }
        if (process.isReading()) {
            return Optional.of(process.answer(request));
        }
        List<GuardStatus> answers = new ArrayList<>();
        thread.await(done -> {
            all.schedule(PATIENCE_NANOS, done);
            process.handle(() -> {
                answers.add(process.answer(request));
                done.run();
            });
        });
        return answers.stream().findFirst();
    }
}
