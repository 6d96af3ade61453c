/** Provides what all service engines share: their ids, the message header, and the channel for sending (spec 30 §1). */
@NullMarked
package org.quorate.services.framework;

import org.jspecify.annotations.NullMarked;
