/** All other changes of a cluster. */
@NullMarked
package org.quorate.management.change;

import org.jspecify.annotations.NullMarked;
