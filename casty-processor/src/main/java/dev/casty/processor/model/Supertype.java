package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

/**
 * A sealed type whose instances are all messages of an actor.
 *
 * @param type the type with wildcard arguments, as {@code send} takes it
 * @param reach its effective visibility
 */
public record Supertype(ClassName name, TypeName type, Visibility reach) {}
