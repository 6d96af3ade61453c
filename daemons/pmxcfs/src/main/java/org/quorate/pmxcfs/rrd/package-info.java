/** Writes round-robin database (RRD) files through rrdcached or rrdtool (spec 60 §5.5). */
@NullMarked
package org.quorate.pmxcfs.rrd;

import org.jspecify.annotations.NullMarked;
