/** Contains JMH microbenchmarks of the work that a node does for each packet. */
@NullMarked
package org.quorate.bench.micro;

import org.jspecify.annotations.NullMarked;
