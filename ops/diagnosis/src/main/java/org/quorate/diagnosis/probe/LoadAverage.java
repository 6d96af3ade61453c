package org.quorate.diagnosis.probe;

import java.nio.file.Path;

/**
 * The figures of proc_loadavg(5).
 *
 * @param lastMinute the load average, which also counts the threads that wait for a disk
 * @param runnable the number of threads that have or want a CPU at this moment
 */
record LoadAverage(double lastMinute, int runnable) {
    static LoadAverage read() {
        return parse(ProcAndSysFiles.text(Path.of("/proc/loadavg")));
    }

    /** A machine that hides the file counts as idle. */
    static LoadAverage parse(String text) {
        String[] fields = text.replace('/', ' ').split(" ", -1);
        return fields.length < 4
                ? new LoadAverage(0, 0)
                : new LoadAverage(Double.parseDouble(fields[0]), Integer.parseInt(fields[3]));
    }
}
