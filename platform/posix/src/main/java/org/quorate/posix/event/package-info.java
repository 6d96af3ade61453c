/** Provides the sources that wake the event loop: epoll, eventfd and signals. */
@NullMarked
package org.quorate.posix.event;

import org.jspecify.annotations.NullMarked;
