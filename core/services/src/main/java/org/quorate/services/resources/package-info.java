/** Emulates the monitoring and watchdog services, as far as they are visible in cmap (spec 30 §8.1, §8.2). */
@NullMarked
package org.quorate.services.resources;

import org.jspecify.annotations.NullMarked;
