/** The host's resources for a node: the state that must survive on disk, and the random source. */
@NullMarked
package org.quorate.runtime.host;

import org.jspecify.annotations.NullMarked;
