/** The sockets of the links: batched receiving, batched sending and error reporting (spec 10 §11). */
@NullMarked
package org.quorate.runtime.net;

import org.jspecify.annotations.NullMarked;
