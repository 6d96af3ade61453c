package org.quorate.system.differential.checker;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Checks that no message is delivered to a client twice. */
final class NoDuplicates implements HistoryProperty {
    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        for (ClientHistory client : run.clients()) {
            Set<String> seen = new HashSet<>();
            for (Observation.Delivered message : client.all(Observation.Delivered.class)) {
                if (!seen.add(message.id())) {
                    wrong.accept("client " + client.name() + " got message " + message.id() + " twice");
                }
            }
        }
    }
}
