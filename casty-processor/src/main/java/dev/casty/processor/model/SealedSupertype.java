package dev.casty.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;

/**
 * A sealed type whose instances are all messages of an actor.
 *
 * @param type the type with wildcard arguments, as {@code send} takes it
 * @param visibility its effective visibility
 * @param messages the message classes that are its subtypes
 */
public record SealedSupertype(ClassName name, TypeName type, Visibility visibility, List<ClassName> messages) {}
