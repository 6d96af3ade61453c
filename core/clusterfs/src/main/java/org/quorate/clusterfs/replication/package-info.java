/**
 * Keeps the members of a group in sync (spec 60 §4). After each membership change they exchange states, a leader sends
 * what the others lack, and from then on each member applies every message in the group's order.
 *
 * <p>{@link org.quorate.clusterfs.replication.GroupReplicator} is the state machine of both groups. The state that it
 * replicates is an {@link org.quorate.clusterfs.replication.ReplicatedState}, which is
 * {@link org.quorate.clusterfs.replication.TreeReplication} for the tree. It is deterministic: the group's events and
 * the time are inputs, and its actions go to a {@link org.quorate.clusterfs.replication.CpgGroupConnection}. One thread
 * owns it, the tree and their callers.
 *
 * <p>The wire format is that of pmxcfs, but the behavior differs in these points:
 *
 * <ul>
 *   <li>A member sends no message of its own between a membership change and the end of the exchange, so that no two
 *       members order the message differently. Trees are verified when the exchange has ended
 *       (docs/reference/differences.md 16).
 *   <li>A caller is answered within a bounded time, and a log line names the member that kept it waiting
 *       (docs/reference/differences.md 14).
 *   <li>Optionally, writes are sent and acknowledged only while the members would be quorate by themselves
 *       ({@link org.quorate.clusterfs.replication.WriteQuorum#holdsWith}).
 *   <li>A held-back message is not resent if a member that has left may have applied it.
 * </ul>
 *
 * <p>CPG delivers a message to its sender before it is known that others have it. So unless the group has a member that
 * knows only pmxcfs's protocol, a change of the tree is applied only when it is committed
 * ({@link org.quorate.clusterfs.commit.CommitLog}).
 */
@NullMarked
package org.quorate.clusterfs.replication;

import org.jspecify.annotations.NullMarked;
