package org.quorate.management;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;

/** A network in CIDR notation. */
public record Subnet(IpAddress address, int prefixBits) {
    /** Parses CIDR notation. Returns {@code null} if the text is not a valid network. */
    public static @Nullable Subnet parse(String text) {
        String[] parts = text.split("/", -1);
        IpAddress address = parts.length == 2 && parts[1].matches("[0-9]{1,3}") ? IpAddress.parse(parts[0]) : null;
        if (address == null) {
            return null;
        }
        int bits = Integer.parseInt(parts[1]);
        return bits >= 8 && bits <= 8 * address.toBytes().length ? new Subnet(address, bits) : null;
    }

    /**
     * Parses CIDR notation or a single address, which counts as a network of one host. Returns {@code null} if the text
     * is neither.
     */
    public static @Nullable Subnet parseOrAddress(String text) {
        IpAddress address = IpAddress.parse(text);
        return address == null ? parse(text) : of(address);
    }

    public static Subnet of(IpAddress address) {
        return new Subnet(address.withScope(0), 8 * address.toBytes().length);
    }

    public boolean isOneAddress() {
        return prefixBits == 8 * address.toBytes().length;
    }

    /** Returns the same network with all host bits cleared. */
    public Subnet masked() {
        byte[] bytes = address.toBytes();
        for (int bit = prefixBits; bit < 8 * bytes.length; bit++) {
            bytes[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
        }
        return new Subnet(IpAddress.ofBytes(bytes), prefixBits);
    }

    /** Returns the notation that {@link #parseOrAddress} accepts. */
    public String text() {
        return isOneAddress() ? address.toString() : address + "/" + prefixBits;
    }

    public boolean contains(IpAddress other) {
        BigInteger difference = new BigInteger(1, address.toBytes()).xor(new BigInteger(1, other.toBytes()));
        return other.isV6() == address.isV6() && difference.bitLength() <= 8 * address.toBytes().length - prefixBits;
    }
}
