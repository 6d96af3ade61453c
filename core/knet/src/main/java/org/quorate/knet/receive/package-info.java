/** Tracks for each sender which messages have been delivered and which are incomplete (spec 10 §6). */
@NullMarked
package org.quorate.knet.receive;

import org.jspecify.annotations.NullMarked;
