/**
 * Startup and shutdown of the daemon. {@link org.quorate.pmxcfs.Pmxcfs} leads from the command line to the exit status
 * (spec 60 §1).
 */
@NullMarked
package org.quorate.pmxcfs;

import org.jspecify.annotations.NullMarked;
