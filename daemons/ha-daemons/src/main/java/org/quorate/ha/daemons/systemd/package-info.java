/** The driver for resources of the type {@code systemd}, and the other questions that the manager asks systemd. */
@NullMarked
package org.quorate.ha.daemons.systemd;

import org.jspecify.annotations.NullMarked;
