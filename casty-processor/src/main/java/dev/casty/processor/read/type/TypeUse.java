package dev.casty.processor.read.type;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Visibility;

/**
 * A type that was read from a signature.
 *
 * @param name the type, with generated names resolved. It has no type annotations, so neither has any type in the model
 * @param resolved whether all of its parts are resolved
 * @param visibility the narrowest visibility of its parts; private if generated code can't access one of them
 */
public record TypeUse(TypeName name, boolean resolved, Visibility visibility) {}
