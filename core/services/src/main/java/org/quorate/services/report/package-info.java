/** Renders the state of the services as the command line tools print it (spec 50 §15). */
@NullMarked
package org.quorate.services.report;

import org.jspecify.annotations.NullMarked;
