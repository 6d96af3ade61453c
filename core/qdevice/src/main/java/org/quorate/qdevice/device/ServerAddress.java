package org.quorate.qdevice.device;

/** @param host a name or an address */
public record ServerAddress(String host, int port) {
    @Override
    public String toString() {
        return host + ':' + port;
    }
}
