/** Provides a virtual ring for tests, with total order, configuration changes and time, but without packets. */
@NullMarked
package org.quorate.services.virtual;

import org.jspecify.annotations.NullMarked;
