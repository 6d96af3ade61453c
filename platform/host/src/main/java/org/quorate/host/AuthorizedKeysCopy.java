package org.quorate.host;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The copy of the cluster's ssh keys in root's {@code authorized_keys2}. It lets root log in while {@code /etc/pve} is not mounted, and so
 * the link {@code authorized_keys} leads nowhere. Lines outside the two markers belong to the operator.
 */
public final class AuthorizedKeysCopy {
    public static final Path LINK = Path.of("/root/.ssh/authorized_keys");

    /** The second file that sshd reads by default. */
    public static final Path FILE = Path.of("/root/.ssh/authorized_keys2");

    /** The cluster's list, relative to {@code /etc/pve}. */
    public static final String SHARED = "priv/authorized_keys";

    /** The file in pmxcfs's state directory that holds the cluster's list as of when somebody replaced {@link #LINK} with a file. */
    public static final String UNLINKED = "unlinked-keys";

    private static final String BEGIN =
            "# BEGIN copy of /etc/pve/priv/authorized_keys, for while that is not mounted\n";
    private static final String END = "# END copy\n";
    private static final Pattern COPY = Pattern.compile("(?s)" + Pattern.quote(BEGIN) + "(.*)" + Pattern.quote(END));

    private AuthorizedKeysCopy() {}

    /** Returns the copied keys in the text of the file, if it has a copy. */
    public static Optional<String> keysIn(String text) {
        return COPY.matcher(text).results().findFirst().map(copy -> copy.group(1));
    }

    public static String without(String text) {
        return COPY.matcher(text).replaceFirst("");
    }

    /** Returns the text of the file with a copy of these keys. */
    public static String with(String keys, String text) {
        return BEGIN + keys.strip() + '\n' + END + without(text);
    }
}
