/** Implements the requests of the services (spec 40), shared by reconnecting sessions and the one-shot mode. */
@NullMarked
package org.quorate.client.request;

import org.jspecify.annotations.NullMarked;
