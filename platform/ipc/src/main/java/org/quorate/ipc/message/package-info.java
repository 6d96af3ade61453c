/**
 * Defines the messages between the services and their clients (spec 40 §10 to §15, §17), with one record per message
 * that documents its layout. Decoders accept arbitrary input and return {@code null} if it is malformed. Encoders fill
 * padding with zeros.
 */
@NullMarked
package org.quorate.ipc.message;

import org.jspecify.annotations.NullMarked;
