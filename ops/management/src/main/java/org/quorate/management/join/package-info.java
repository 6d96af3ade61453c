/** Both ends of a join, and the return of a node that was away. */
@NullMarked
package org.quorate.management.join;

import org.jspecify.annotations.NullMarked;
