package org.quorate.config.replay;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One recorded run of {@code corosync -t}.
 *
 * @param hostName the node name from uname(2)
 * @param conf the bytes of the file, or {@code null} if there is none
 * @param extraFiles the content of other files, by path
 * @param installedAs the path of the file
 * @param argv the command line, starting with the program name
 * @param exit the exit status; negative if corosync was killed by a signal
 */
public record ConfTestCase(
        String name,
        String hostName,
        byte @Nullable [] conf,
        Map<String, byte[]> extraFiles,
        String installedAs,
        List<String> argv,
        int exit,
        String stdout,
        String stderr) {}
