/** The checks, in one subpackage for each area of their codes. The doctor finds them by their package; none reads a file, a socket or a clock. */
@NullMarked
package org.quorate.diagnosis.check;

import org.jspecify.annotations.NullMarked;
