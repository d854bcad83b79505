/** Generates the codecs and type signatures for messages, replies, exceptions and state. */
@NullMarked
package dev.casty.processor.generate.codec;

import org.jspecify.annotations.NullMarked;
