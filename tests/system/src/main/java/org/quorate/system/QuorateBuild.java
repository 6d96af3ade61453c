package org.quorate.system;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The build of Quorate that a daemon or a pmxcfs runs: this one, or another that it is compared or mixed with. */
public final class QuorateBuild {
    public static final QuorateBuild CURRENT = new QuorateBuild(null);

    private final @Nullable Path launcher;

    private QuorateBuild(@Nullable Path launcher) {
        this.launcher = launcher;
    }

    /** @param launcher the program {@code quorate} of a source tree or an installation */
    public static QuorateBuild launchedBy(Path launcher) {
        return new QuorateBuild(launcher);
    }

    /** @param withFiles whether the arguments, which the caller appends, include {@code --clusterfs} */
    List<String> daemon(boolean withFiles) {
        return launcher == null ? JavaCommand.daemon(withFiles) : List.of(launcher.toString(), "daemon");
    }

    List<String> pmxcfs(String... arguments) {
        return launcher == null
                ? JavaCommand.pmxcfs(arguments)
                : Stream.concat(Stream.of(launcher.toString(), "pmxcfs"), Stream.of(arguments))
                        .toList();
    }
}
