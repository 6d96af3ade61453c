/** What a node knows of itself, for Prometheus (docs/reference/metrics.md). */
@NullMarked
package org.quorate.agent.metrics;

import org.jspecify.annotations.NullMarked;
