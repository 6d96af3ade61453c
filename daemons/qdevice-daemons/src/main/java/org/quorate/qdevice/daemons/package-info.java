/** The two daemons. */
@NullMarked
package org.quorate.qdevice.daemons;

import org.jspecify.annotations.NullMarked;
