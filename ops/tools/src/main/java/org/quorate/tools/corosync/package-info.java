/**
 * Implements the corosync tools under their own names, with their exact options, texts and exit statuses (spec 50
 * §13-§20).
 */
@NullMarked
package org.quorate.tools.corosync;

import org.jspecify.annotations.NullMarked;
