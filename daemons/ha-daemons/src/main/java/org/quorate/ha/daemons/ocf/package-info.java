/** The driver for resources of the type {@code ocf}, which an OCF resource agent runs. */
@NullMarked
package org.quorate.ha.daemons.ocf;

import org.jspecify.annotations.NullMarked;
