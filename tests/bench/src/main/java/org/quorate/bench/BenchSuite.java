package org.quorate.bench;

import java.util.List;

/** The benchmark suites. A run measures one suite and prints its table. */
enum BenchSuite {
    RING(
            "",
            List.of(64, 1400, 8192, 61440, 1 << 20),
            "--kinds --baseline --crypto --rounds --rows --sizes --nodes --pings --control"),
    FAILURES(
            "--failures",
            List.of(64, 1400, 61440),
            "--kinds --baseline --crypto --rounds --rows --sizes --cuts --loss --loss-seconds"),
    FILES("--files", List.of(), "--kinds --baseline --crypto --rounds --rows --nodes --plot --original-pmxcfs"),
    CLIENT_LIMIT("--client-limit", List.of(64, 1400), "--kinds --baseline --crypto --rounds --sizes --nodes"),
    IDLE("--idle", List.of(), "--kinds --baseline --crypto --rounds"),
    NODE("--node", List.of(), "--rounds --package --baseline-package"),
    MICRO("--micro", List.of(), "");

    /** The option that selects this suite. */
    final String option;

    final List<Integer> defaultSizes;
    private final List<String> options;

    BenchSuite(String option, List<Integer> defaultSizes, String options) {
        this.option = option;
        this.defaultSizes = defaultSizes;
        this.options = List.of(options.split(" "));
    }

    boolean takes(String given) {
        return options.contains(given)
                || List.of(option, "--seconds", "--quick").contains(given);
    }

    /** Returns the default length of one measurement. */
    long defaultMillis() {
        return switch (this) {
            case IDLE -> 60_000;
            case NODE -> 20_000;
            default -> 3000;
        };
    }

    /** Returns the name of the suite for error messages. */
    String title() {
        return this == RING ? "the default benchmark" : option;
    }
}
