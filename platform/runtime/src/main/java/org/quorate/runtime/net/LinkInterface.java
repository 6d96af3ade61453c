package org.quorate.runtime.net;

import org.quorate.base.IpAddress;
import org.quorate.posix.PosixException;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.Interfaces;

/**
 * The interface a link uses: the one that has this node's address. A link-local address means something only together with it, in
 * the configuration it stands without, and the members' are on the same network.
 *
 * @param index the kernel's number, 0 if no interface has the address
 */
record LinkInterface(int index) {
    static LinkInterface of(IpAddress local) throws PosixException {
        for (InterfaceAddress each : Interfaces.addresses()) {
            if (each.address().isSameAddress(local)) {
                return new LinkInterface(each.interfaceIndex());
            }
        }
        return new LinkInterface(0);
    }

    /** The address with what the kernel needs to use it. */
    IpAddress scoped(IpAddress address) {
        return needsScope(address) ? address.withScope(index) : address;
    }

    /** Link-local addresses, and groups that do not reach beyond the link (RFC 4291). */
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
