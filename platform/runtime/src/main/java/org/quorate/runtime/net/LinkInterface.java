package org.quorate.runtime.net;

import org.quorate.base.IpAddress;
import org.quorate.posix.PosixException;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;

/**
 * The network interface of a link, which is the one that has this node's address. Link-local addresses are only
 * meaningful together with an interface, but the configuration lists them without one. The other members' addresses are
 * on the same network.
 *
 * @param index the kernel's interface index, or 0 if no interface has the address
 * @param name its name, for the log
 */
record LinkInterface(int index, String name) {
    static final LinkInterface NONE = new LinkInterface(0, "(unknown)");

    static LinkInterface of(IpAddress local) throws PosixException {
        for (InterfaceAddress each : NetworkInterfaces.addresses()) {
            if (each.address().isSameAddress(local)) {
                return new LinkInterface(each.interfaceIndex(), each.interfaceName());
            }
        }
        return NONE;
    }

    /** Returns the address with this interface as its scope, if it needs one. */
    IpAddress scoped(IpAddress address) {
        return needsScope(address) ? address.withScope(index) : address;
    }

    /**
     * Returns whether the address is link-local, or a multicast group that does not reach beyond the link (RFC 4291).
     */
    static boolean needsScope(IpAddress address) {
        if (!address.isV6()) {
            return false;
        }
        byte[] bytes = address.toBytes();
        int first = bytes[0] & 0xFF;
        int second = bytes[1] & 0xFF;
        return (first == 0xFE && (second & 0xC0) == 0x80) || (first == 0xFF && (second & 0x0F) <= 2);
    }
}
