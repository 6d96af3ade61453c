/** Runs every check over the facts of a cluster, for {@code quorate doctor} and the dashboard. */
@NullMarked
package org.quorate.diagnosis;

import org.jspecify.annotations.NullMarked;
