package org.quorate.ha;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;

/** Checks the names of resources. Each method returns why the name is invalid, or nothing if it is valid. */
final class ResourceNames {
    private static final Pattern GUEST_ID = Pattern.compile("[1-9][0-9]+");

    /** The suffix is required so that one unit has one id. The first character keeps a name from being taken for an option. */
    private static final Pattern UNIT_NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:\\\\-]*(@[A-Za-z0-9_.:\\\\-]+)?\\.service");

    /** The directory of the drop-in that blocks a unit has the suffix ".d", and a file name has at most 255 bytes. */
    private static final int MAX_UNIT_NAME_LENGTH = 253;

    private static final Pattern OCF_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,63}");

    private ResourceNames() {}

    static Optional<String> refuseGuest(String id) {
        return unless(GUEST_ID.matcher(id).matches(), "invalid VMID");
    }

    static Optional<String> refuseUnit(String id) {
        return unless(
                id.length() <= MAX_UNIT_NAME_LENGTH && UNIT_NAME.matcher(id).matches(),
                "invalid unit name '" + id + "'; give the full name of a service unit, such as nginx.service");
    }

    static Optional<String> refuseOcfName(String id) {
        return unless(
                OCF_NAME.matcher(id).matches(),
                "invalid name '" + id
                        + "'; use a letter and up to 63 letters, digits, '_' and '-', and name the agent with --agent");
    }

    /** Only one spelling is accepted, so that one address cannot be two resources. */
    static Optional<String> refuseAddress(String id) {
        IpAddress address = id.matches("[0-9A-Fa-f:.]{2,45}") ? IpAddress.parse(id) : null;
        if (address == null) {
            return Optional.of("invalid address '" + id + "'; give an IPv4 or IPv6 address without a prefix length");
        }
        byte[] bytes = address.toBytes();
        int first = bytes[0] & 0xFF;
        boolean isSpecial = first == 0 || (address.isV6() ? first >= 0xFE : first == 127 || first >= 224);
        return unless(!isSpecial, "'" + id + "' is a loopback, link-local, multicast or reserved address")
                .or(() -> unless(address.toString().equals(id), "write the address as " + address));
    }

    private static Optional<String> unless(boolean isValid, String reason) {
        return isValid ? Optional.empty() : Optional.of(reason);
    }
}
