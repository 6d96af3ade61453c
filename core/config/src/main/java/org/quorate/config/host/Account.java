package org.quorate.config.host;

/** The result of looking up a user or group name. */
public sealed interface Account {
    /**
     * The account exists.
     *
     * @param id the unsigned uid or gid
     */
    record Found(int id) implements Account {}

    record Unknown() implements Account {}

    /** The lookup itself failed. */
    record Failed(SystemError error) implements Account {}
}
