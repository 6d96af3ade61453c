package org.quorate.knet;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;

/** Holds the configured hosts in ascending order of node id. */
final class KnetHostTable {
    private KnetHost[] hosts = new KnetHost[0];

    KnetHost[] all() {
        return hosts;
    }

    @Nullable
    KnetHost find(int nodeId) {
        int low = 0;
        int high = hosts.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Integer.compareUnsigned(hosts[middle].id, nodeId);
            if (order == 0) {
                return hosts[middle];
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    void add(KnetHost host) {
        KnetHost[] grown = Arrays.copyOf(hosts, hosts.length + 1);
        grown[hosts.length] = host;
        Arrays.sort(grown, (a, b) -> Integer.compareUnsigned(a.id, b.id));
        hosts = grown;
    }

    void remove(KnetHost host) {
        hosts = Arrays.stream(hosts).filter(other -> other != host).toArray(KnetHost[]::new);
    }

    /** Returns the first link to another host whose remote address is the given one. */
    @Nullable
    Link linkFrom(IpAddress address) {
        for (KnetHost host : hosts) {
            Link link = host.self ? null : host.linkFrom(address);
            if (link != null) {
                return link;
            }
        }
        return null;
    }
}
