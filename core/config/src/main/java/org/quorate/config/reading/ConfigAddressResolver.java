package org.quorate.config.reading;

import java.util.List;
import java.util.Optional;
import org.quorate.base.IpAddress;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.host.HostEnvironment;

/** Resolves configured host names and addresses. That happens only once, while the configuration is read. */
final class ConfigAddressResolver {
    private final HostEnvironment host;
    private final AddressPreference preference;
    private final List<ConfigurationNotice> notices;

    ConfigAddressResolver(HostEnvironment host, AddressPreference preference, List<ConfigurationNotice> notices) {
        this.host = host;
        this.preference = preference;
        this.notices = notices;
    }

    /** Returns all addresses of a host name or numeric address. */
    static List<IpAddress> all(HostEnvironment host, String text) {
        // Short and hexadecimal forms are left to the host, because recordings contain its answers to them and replay
        // them in order.
        IpAddress number = text.matches("[0-9]+(\\.[0-9]+){3}") ? IpAddress.parseLikeLibc(text) : IpAddress.parse(text);
        return number == null ? host.resolve(text) : List.of(number);
    }

    /**
     * Returns the address to use for a host name or numeric address, or an empty result if none has an allowed family.
     */
    Optional<IpAddress> resolve(String text) {
        Optional<IpAddress> address = preference.choose(all(host, text));
        address.ifPresent(found -> notices.add(new ConfigurationNotice(
                NoticeCode.DEBUG,
                LogSubsystem.TOTEM,
                Level.DEBUG,
                "totemip_parse: IPv" + (found.isV6() ? 6 : 4) + " address of " + text + " resolved as " + found)));
        return address;
    }
}
