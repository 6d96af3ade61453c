/** The HTTPS service on port 8006. */
@NullMarked
package org.quorate.web;

import org.jspecify.annotations.NullMarked;
