/** Checks that nothing a release has published disappears: its Java API, and the names that scripts and other programs use. */
@NullMarked
package org.quorate.architecture.compatibility;

import org.jspecify.annotations.NullMarked;
