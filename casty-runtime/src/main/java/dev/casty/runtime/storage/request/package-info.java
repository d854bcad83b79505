/** The ids and replies of {@code once} requests that a journal stores outside the states of their actors. */
@NullMarked
package dev.casty.runtime.storage.request;

import org.jspecify.annotations.NullMarked;
