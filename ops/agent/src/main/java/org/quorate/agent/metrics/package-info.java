/** What a node knows of itself, for Prometheus (docs/metrics.md). */
@NullMarked
package org.quorate.agent.metrics;

import org.jspecify.annotations.NullMarked;
