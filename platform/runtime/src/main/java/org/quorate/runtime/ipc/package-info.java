/**
 * The server side of corosync's client libraries. It passes the requests of local clients to the node's services, and
 * returns responses and events (spec 40). All code in this package runs on the node's thread.
 */
@NullMarked
package org.quorate.runtime.ipc;

import org.jspecify.annotations.NullMarked;
