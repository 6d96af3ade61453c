/**
 * The control socket, through which tools, tests and benchmarks talk to a running daemon.
 *
 * <p>{@link ClusterAccess} is the interface for tools, and {@link ControlClient} implements it over the socket.
 * {@link ControlServer} is the daemon's side, and reaches the node through {@link ControlBackend} and
 * {@link NodeOperations}.
 *
 * <p>The protocol uses a Unix stream socket with mode 0600, and one JSON object per line. A request looks like {@code
 * {"id":1,"op":"quorum-status"}}, a response like {@code {"id":1,"status":"CS_OK","result":{…}}}, and an event like
 * {@code {"event":"quorum","track":4,…}}. The request {@code cpg-join} switches the connection to length-prefixed
 * binary frames ({@link CpgFrame}). docs/reference/control-protocol.md lists the requests.
 */
@NullMarked
package org.quorate.daemon.control;

import org.jspecify.annotations.NullMarked;
