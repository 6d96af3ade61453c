/**
 * Ready parts for applications with several members: a map that all have alike, a lock that one has at a time, a leader. They go on rightly
 * when machines are cut off, die and come back, in the part of the cluster that has quorum.
 */
@NullMarked
package org.quorate.client.replicated;

import org.jspecify.annotations.NullMarked;
