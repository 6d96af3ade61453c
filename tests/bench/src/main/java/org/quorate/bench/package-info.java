/** Measures corosync and Quorate rings alternately in identical namespaces, and prints medians and ratios. */
@NullMarked
package org.quorate.bench;

import org.jspecify.annotations.NullMarked;
