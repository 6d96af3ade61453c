/** Asks systemd about units, and finds out what belongs to a unit and where its work runs. */
@NullMarked
package org.quorate.host.systemd;

import org.jspecify.annotations.NullMarked;
