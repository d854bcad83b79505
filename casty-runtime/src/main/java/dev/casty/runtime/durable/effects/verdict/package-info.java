/** Decides from stored evidence whether a saga's step, or one of its requests, has taken effect. */
@NullMarked
package dev.casty.runtime.durable.effects.verdict;

import org.jspecify.annotations.NullMarked;
