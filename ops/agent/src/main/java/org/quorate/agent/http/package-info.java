/** The HTTP server with its limits, and the router, which finds the handler of a request in one table of routes. */
@NullMarked
package org.quorate.agent.http;

import org.jspecify.annotations.NullMarked;
