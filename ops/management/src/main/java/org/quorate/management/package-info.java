/**
 * Manages the lifecycle of a cluster on real machines. This package holds the types that all operations share:
 * parameters, errors and console output.
 */
@NullMarked
package org.quorate.management;

import org.jspecify.annotations.NullMarked;
