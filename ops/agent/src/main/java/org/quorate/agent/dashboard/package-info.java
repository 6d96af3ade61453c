/** The dashboard and the data that it shows. All evaluation happens here; the browser only renders the result. */
@NullMarked
package org.quorate.agent.dashboard;

import org.jspecify.annotations.NullMarked;
