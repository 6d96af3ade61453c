/** The base class of the checks, and the types with which they report findings. */
@NullMarked
package org.quorate.diagnosis.finding;

import org.jspecify.annotations.NullMarked;
