/** Contains programs that use the Java API. Tests run them on a node's machine, like an application. */
@NullMarked
package org.quorate.system.api;

import org.jspecify.annotations.NullMarked;
