package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Origin;

/**
 * A field of a durable actor whose contents a handler modifies, although the field is not persisted because it is final
 * and matches a constructor parameter.
 *
 * @param actor the simple name of the actor class
 * @param method the method that modifies the contents
 * @param isPrivateCopy whether the actor created the object. Otherwise the caller may share it on purpose
 */
public record UnpersistedChange(String actor, String field, String method, boolean isPrivateCopy, Origin origin) {}
