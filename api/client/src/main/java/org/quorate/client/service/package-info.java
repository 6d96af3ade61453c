/** Implements the public interfaces with the services of a node. */
@NullMarked
package org.quorate.client.service;

import org.jspecify.annotations.NullMarked;
