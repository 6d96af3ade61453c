/**
 * Maps status values to round-robin database (RRD) files: which file, with which columns, and which values (spec 60
 * §5.5).
 */
@NullMarked
package org.quorate.clusterfs.rrd;

import org.jspecify.annotations.NullMarked;
