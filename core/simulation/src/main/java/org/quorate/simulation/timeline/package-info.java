/** The course of a simulated run: memberships, quorum, and the periods in which no node could write. */
@NullMarked
package org.quorate.simulation.timeline;

import org.jspecify.annotations.NullMarked;
