package org.quorate.host;

import java.util.List;
import java.util.stream.Stream;

/** Builds the command line of a login as root with ssh. Its options override root's configuration, which supplies everything else. */
public record SshCommand(List<String> words) {
    /** What ssh does about a host key that it does not know. */
    public enum HostKeyPolicy {
        /** It may ask at the terminal, also for a password. */
        ASK(),
        /** It follows root's configuration, and fails where that would ask. */
        AS_CONFIGURED("-oBatchMode=yes"),
        REFUSE("-oBatchMode=yes", "-oStrictHostKeyChecking=yes"),
        /** It accepts any key, and records none. Anybody may have answered. */
        ACCEPT(
                "-oBatchMode=yes",
                "-oStrictHostKeyChecking=no",
                "-oUserKnownHostsFile=/dev/null",
                "-oGlobalKnownHostsFile=/dev/null");

        @SuppressWarnings("ImmutableEnumChecker") // Nothing modifies the array.
        private final String[] options;

        HostKeyPolicy(String... options) {
            this.options = options;
        }
    }

    public static SshCommand asRoot(HostKeyPolicy policy, long connectSeconds) {
        return new SshCommand(List.of("ssh", "-lroot", "-oConnectTimeout=" + connectSeconds)).with(policy.options);
    }

    /** Looks the host key up under this name instead of the address. */
    public SshCommand knownAs(String name) {
        return with("-oHostKeyAlias=" + name);
    }

    /** Replaces root's own file of known hosts with these, which are separated by spaces. */
    public SshCommand withUserKnownHosts(String files) {
        return with("-oUserKnownHostsFile=" + files);
    }

    /** Replaces the machine's file of known hosts with these, which are separated by spaces, or with {@code none}. */
    public SshCommand withGlobalKnownHosts(String files) {
        return with("-oGlobalKnownHostsFile=" + files);
    }

    public SshCommand with(String... options) {
        return new SshCommand(Stream.concat(words.stream(), Stream.of(options)).toList());
    }

    /** Returns the command that runs a shell line on the host. Without a line, the caller appends one. */
    public List<String> to(String host, String... line) {
        return with("--", host).with(line).words;
    }
}
