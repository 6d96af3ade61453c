/**
 * Adds cluster metrics to an application's Micrometer registry. Micrometer is an optional dependency, which the
 * application must provide.
 */
@NullMarked
package org.quorate.client.micrometer;

import org.jspecify.annotations.NullMarked;
