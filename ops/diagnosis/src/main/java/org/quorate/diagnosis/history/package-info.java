/** Extracts events from log lines, and merges the events of all nodes into one timeline. */
@NullMarked
package org.quorate.diagnosis.history;

import org.jspecify.annotations.NullMarked;
