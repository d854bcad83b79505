/**
 * Recognizes the calls of operations in source text, such as {@code cart.add(item)}, and rewrites them as the asks and
 * sends that they stand for. Only the receiver's type distinguishes such a call from any other, so this package infers
 * types.
 */
@NullMarked
package dev.casty.processor.read.call;

import org.jspecify.annotations.NullMarked;
