/**
 * Schema evolution rules, which check that an actor is compatible with the data that earlier versions stored or send.
 * They mirror the runtime's codecs, and {@code SchemaGateTest} in the {@code tests} module verifies them against real
 * bytes.
 */
@NullMarked
package dev.casty.processor.evolution;

import org.jspecify.annotations.NullMarked;
