package org.quorate.system;

import org.junit.jupiter.api.Assumptions;

/** Skips tests whose programs are not installed. */
final class RequiredPrograms {
    private RequiredPrograms() {}

    static void requireProgram(String name) {
        if (!ExternalCommand.of("sh", "-c", "command -v " + name).run().succeeded()) {
            System.out.println("skipped: it needs " + name);
            Assumptions.abort("it needs " + name);
        }
    }
}
