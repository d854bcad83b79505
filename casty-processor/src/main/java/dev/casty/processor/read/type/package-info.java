/** Reads the types in signatures, and the structure of the messages, state and exceptions that are serialized. */
@NullMarked
package dev.casty.processor.read.type;

import org.jspecify.annotations.NullMarked;
