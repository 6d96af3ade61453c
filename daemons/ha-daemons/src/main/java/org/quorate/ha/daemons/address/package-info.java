/** The driver for resources of the type {@code ip}, which are floating addresses. */
@NullMarked
package org.quorate.ha.daemons.address;

import org.jspecify.annotations.NullMarked;
