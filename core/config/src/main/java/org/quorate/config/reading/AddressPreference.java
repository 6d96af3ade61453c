package org.quorate.config.reading;

import java.util.List;
import java.util.Optional;
import org.quorate.base.IpAddress;

/** The values of {@code totem.ip_version}, which selects among the addresses of a name (spec 50 §5.3). */
public enum AddressPreference {
    IPV4("ipv4"),
    IPV6("ipv6"),
    /** Prefers IPv4, and falls back to IPv6. */
    IPV4_6("ipv4-6"),
    /** Prefers IPv6, and falls back to IPv4. */
    IPV6_4("ipv6-4");

    private final String keyword;

    AddressPreference(String keyword) {
        this.keyword = keyword;
    }

    /**
     * Returns the preference for a keyword.
     *
     * @param keyword a value that the parser has accepted
     */
    public static AddressPreference of(String keyword) {
        for (AddressPreference preference : values()) {
            if (preference.keyword.equals(keyword)) {
                return preference;
            }
        }
        throw new IllegalArgumentException("unknown ip_version: " + keyword);
    }

    /** Chooses one of the addresses of a name. */
    public Optional<IpAddress> choose(List<IpAddress> addresses) {
        boolean v6First = this == IPV6 || this == IPV6_4;
        boolean strict = this == IPV4 || this == IPV6;
        Optional<IpAddress> preferred =
                addresses.stream().filter(a -> a.isV6() == v6First).findFirst();
        return strict ? preferred : preferred.or(() -> addresses.stream().findFirst());
    }
}
