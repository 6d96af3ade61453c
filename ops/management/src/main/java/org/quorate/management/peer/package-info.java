/** Another node's API, by HTTPS or ssh. */
@NullMarked
package org.quorate.management.peer;

import org.jspecify.annotations.NullMarked;
