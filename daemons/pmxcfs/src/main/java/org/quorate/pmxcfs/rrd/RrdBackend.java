package org.quorate.pmxcfs.rrd;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.rrd.RrdSample;

/** An external program that writes RRD files. */
interface RrdBackend extends AutoCloseable {
    /**
     * Creates a file unless it exists.
     *
     * @param begin seconds since 1970
     * @return null on success, or the reason for the refusal
     * @throws IOException if the program does not respond
     */
    @Nullable
    String create(Path file, RrdSample sample, long begin) throws IOException;

    /**
     * Adds values.
     *
     * @return null on success, or the reason for the refusal
     * @throws IOException if the program does not respond
     */
    @Nullable
    String update(Path file, RrdSample sample) throws IOException;

    @Override
    void close();
}
