/**
 * Implements the service engines and the messages between them. They are driven by ordered messages and configuration
 * changes (spec 30).
 */
@NullMarked
package org.quorate.services;

import org.jspecify.annotations.NullMarked;
