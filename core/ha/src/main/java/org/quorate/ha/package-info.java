/** Contains the types that all parts of the HA manager share. */
@NullMarked
package org.quorate.ha;

import org.jspecify.annotations.NullMarked;
