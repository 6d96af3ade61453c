package org.quorate.config.host;

/** The result of looking up a user or group name. */
public sealed interface AccountLookupResult {
    /**
     * The account exists.
     *
     * @param id the unsigned uid or gid
     */
    record Found(int id) implements AccountLookupResult {}

    record Unknown() implements AccountLookupResult {}

    /** The lookup itself failed. */
    record Failed(SystemError error) implements AccountLookupResult {}
}
