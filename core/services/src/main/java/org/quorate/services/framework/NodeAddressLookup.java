package org.quorate.services.framework;

import java.util.List;
import org.quorate.base.IpAddress;

/** Provides the addresses of nodes, as totem knows them. */
public interface NodeAddressLookup {
    /**
     * Returns the addresses as logs and cmap show them: {@code "r(0) ip(A) r(1) ip(B) "}, with a space after each. The
     * text is empty for an unknown node.
     */
    String addressText(int nodeId);

    /** Returns the addresses in link order, or an empty list for an unknown node (spec 30 §6.6). */
    List<IpAddress> addresses(int nodeId);
}
