package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;

/**
 * A {@code @Migrate} method that would never run, because it is not declared in a durable actor.
 *
 * @param method the name of the method
 * @param holder the class that declares it
 * @param origin the method
 */
public record MisplacedMigration(String method, Declaration holder, Origin origin) {}
