package dev.casty.processor.model.declaration;

/**
 * An annotated method that javac withholds from annotation processors.
 *
 * @param method the name with its class, such as {@code Cart.add}
 * @param unresolvedType the name of the type in an earlier overload that causes this
 * @param origin the earlier overload, because the hidden method has no element
 */
public record HiddenOverload(String method, String unresolvedType, boolean isOperation, Origin origin) {}
