/** The durable actor that grants the permits of a {@code @Limit} to the nodes. */
@NullMarked
package dev.casty.runtime.durable.effects.limit.grant;

import org.jspecify.annotations.NullMarked;
