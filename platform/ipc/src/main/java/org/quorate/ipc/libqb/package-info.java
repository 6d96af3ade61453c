/**
 * Implements libqb's local IPC protocol (spec 40 §1 to §9). The server has no threads of its own and is driven by
 * descriptor readiness. The package also contains a client.
 *
 * <p>The peer may change anything in the shared files at any time. Positions are therefore kept privately, lengths are
 * read once and validated, and a fault affects no other client.
 */
@NullMarked
package org.quorate.ipc.libqb;

import org.jspecify.annotations.NullMarked;
