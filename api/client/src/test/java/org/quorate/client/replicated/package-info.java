@NullMarked
package org.quorate.client.replicated;

import org.jspecify.annotations.NullMarked;
