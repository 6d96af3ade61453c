/**
 * Turns files into a validated configuration: reading, deriving, validating, testing and reloading (spec 50 §2, §5, §6,
 * §8).
 */
@NullMarked
package org.quorate.config.reading;

import org.jspecify.annotations.NullMarked;
