/** Provides the cluster API for applications. Start with {@link org.quorate.client.Cluster}. */
@NullMarked
package org.quorate.client;

import org.jspecify.annotations.NullMarked;
