/**
 * Defines the identifiers of a cluster (nodes, rings, addresses, status codes) and the injectable source of randomness.
 */
@NullMarked
package org.quorate.base;

import org.jspecify.annotations.NullMarked;
