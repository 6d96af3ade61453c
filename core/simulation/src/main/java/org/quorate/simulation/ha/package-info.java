/**
 * The HA stack on the simulated machines: the real resource managers and watchdog-mux, models of the watchdog
 * device, of the services and of an operator, and the invariants of high availability.
 */
@NullMarked
package org.quorate.simulation.ha;

import org.jspecify.annotations.NullMarked;
