/** Exports a node's state as Prometheus metrics (docs/reference/metrics.md). */
@NullMarked
package org.quorate.agent.metrics;

import org.jspecify.annotations.NullMarked;
