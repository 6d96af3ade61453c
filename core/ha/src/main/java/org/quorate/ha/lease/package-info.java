/** The guard of a node, and the leases that the guards grant each other. docs/internals/ha-leases.md has the argument. */
@NullMarked
package org.quorate.ha.lease;

import org.jspecify.annotations.NullMarked;
