/** Simulates QDevices and their qnetd servers in virtual time. */
@NullMarked
package org.quorate.simulation.device;

import org.jspecify.annotations.NullMarked;
