/** The operations behind {@code ha-manager} and the HA routes of the REST API (spec 75 §13, spec 75 §14). */
@NullMarked
package org.quorate.management.ha;

import org.jspecify.annotations.NullMarked;
