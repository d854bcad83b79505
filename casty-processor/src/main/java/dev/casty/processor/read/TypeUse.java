package dev.casty.processor.read;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Visibility;

/**
 * A type that was read from a signature.
 *
 * @param name the type, with generated names resolved
 * @param resolved whether all of its parts are resolved
 * @param reach the narrowest visibility of its parts
 */
record TypeUse(TypeName name, boolean resolved, Visibility reach) {}
