/**
 * The typed cluster configuration from which the layers are built. It is validated and has every default filled in
 * (spec 50 §4, §5).
 */
@NullMarked
package org.quorate.config;

import org.jspecify.annotations.NullMarked;
