/** Clients for another node's API, over HTTPS or ssh. */
@NullMarked
package org.quorate.management.peer;

import org.jspecify.annotations.NullMarked;
