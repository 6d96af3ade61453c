package org.quorate.qdevice.device;

/**
 * The address of a qnetd.
 *
 * @param host a host name or an IP address
 */
public record QnetdAddress(String host, int port) {
    @Override
    public String toString() {
        return host + ':' + port;
    }
}
