/** What a check is, and what it says. */
@NullMarked
package org.quorate.diagnosis.finding;

import org.jspecify.annotations.NullMarked;
