/** Composes knet, Totem and the services into one deterministic object, the {@link org.quorate.engine.Node}. */
@NullMarked
package org.quorate.engine;

import org.jspecify.annotations.NullMarked;
