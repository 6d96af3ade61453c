/** The operations that change a cluster, except for joins. */
@NullMarked
package org.quorate.management.change;

import org.jspecify.annotations.NullMarked;
