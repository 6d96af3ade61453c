package org.quorate.management;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;

/** A network in CIDR notation. */
public record Subnet(IpAddress address, int prefixBits) {
    /** {@code null} if the text is none. */
    public static @Nullable Subnet parse(String text) {
        String[] parts = text.split("/", -1);
        IpAddress address = parts.length == 2 && parts[1].matches("[0-9]{1,3}") ? IpAddress.parse(parts[0]) : null;
        if (address == null) {
            return null;
        }
        int bits = Integer.parseInt(parts[1]);
        return bits >= 8 && bits <= 8 * address.toBytes().length ? new Subnet(address, bits) : null;
    }

    public boolean contains(IpAddress other) {
        BigInteger difference = new BigInteger(1, address.toBytes()).xor(new BigInteger(1, other.toBytes()));
        return other.isV6() == address.isV6() && difference.bitLength() <= 8 * address.toBytes().length - prefixBits;
    }
}
