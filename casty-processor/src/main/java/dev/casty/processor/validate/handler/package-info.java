/** Rules for an actor's handlers and protocol: signatures, completeness, ambiguity, reply types and retry policies. */
@NullMarked
package dev.casty.processor.validate.handler;

import org.jspecify.annotations.NullMarked;
