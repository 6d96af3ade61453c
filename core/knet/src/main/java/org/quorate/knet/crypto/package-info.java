/**
 * Authenticates and encrypts packets, and holds the two configurations that make a key change seamless (spec 10 §4).
 */
@NullMarked
package org.quorate.knet.crypto;

import org.jspecify.annotations.NullMarked;
