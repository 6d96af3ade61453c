/** The state file of a rolling operation, which conflicting cluster changes read too. */
@NullMarked
package org.quorate.management.rolling.state;

import org.jspecify.annotations.NullMarked;
