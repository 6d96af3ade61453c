/** Tests the rules that hold between all modules. */
@NullMarked
package org.quorate.architecture;

import org.jspecify.annotations.NullMarked;
