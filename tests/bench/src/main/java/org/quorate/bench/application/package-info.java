/** Programs that are a node and its client in one process, and speak as cpg-client.c does. */
@NullMarked
package org.quorate.bench.application;

import org.jspecify.annotations.NullMarked;
