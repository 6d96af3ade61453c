/** The cluster in an application's own metrics. Micrometer does not come along with this artifact. */
@NullMarked
package org.quorate.client.micrometer;

import org.jspecify.annotations.NullMarked;
