/** Carries facts between nodes and processes, and assembles those of a cluster. Every query has a timeout. */
@NullMarked
package org.quorate.diagnosis.transport;

import org.jspecify.annotations.NullMarked;
