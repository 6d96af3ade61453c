/** Microbenchmarks by JMH of what a node does for each packet. */
@NullMarked
package org.quorate.bench.micro;

import org.jspecify.annotations.NullMarked;
