/** The walls of the house, as a test. */
@NullMarked
package org.quorate.architecture;

import org.jspecify.annotations.NullMarked;
