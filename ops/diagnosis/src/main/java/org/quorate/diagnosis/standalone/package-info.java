/** The report of {@code quorate-doctor}: advice for a cluster without Quorate, and whether Quorate would accept it. */
@NullMarked
package org.quorate.diagnosis.standalone;

import org.jspecify.annotations.NullMarked;
