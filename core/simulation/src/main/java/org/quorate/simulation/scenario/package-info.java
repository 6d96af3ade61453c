/**
 * Scenarios, which define what happens to a simulated cluster and when. This package parses scripts, generates random
 * scenarios from a seed, and runs them.
 */
@NullMarked
package org.quorate.simulation.scenario;

import org.jspecify.annotations.NullMarked;
