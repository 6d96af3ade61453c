/** Contains programs that are a node and its client in one process, and speak the line protocol of cpg-client.c. */
@NullMarked
package org.quorate.bench.application;

import org.jspecify.annotations.NullMarked;
