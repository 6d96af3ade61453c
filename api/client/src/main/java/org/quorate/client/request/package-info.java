/** The requests of the services (spec 40), written once for reconnecting sessions and for the one-shot mode. */
@NullMarked
package org.quorate.client.request;

import org.jspecify.annotations.NullMarked;
