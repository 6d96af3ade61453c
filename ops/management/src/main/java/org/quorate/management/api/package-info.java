/** What a node answers, and what it does by itself. */
@NullMarked
package org.quorate.management.api;

import org.jspecify.annotations.NullMarked;
