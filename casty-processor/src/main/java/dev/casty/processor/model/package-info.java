/**
 * Immutable descriptions of actors and unions, which readers create and validators and generators consume. The only
 * reference to {@code javax.lang.model} is the source position of a diagnostic.
 */
@NullMarked
package dev.casty.processor.model;

import org.jspecify.annotations.NullMarked;
