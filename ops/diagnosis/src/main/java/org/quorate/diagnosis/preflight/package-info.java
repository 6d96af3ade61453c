/** Forecasts from the facts of a cluster whether its HA services would survive the loss of each node. */
@NullMarked
package org.quorate.diagnosis.preflight;

import org.jspecify.annotations.NullMarked;
