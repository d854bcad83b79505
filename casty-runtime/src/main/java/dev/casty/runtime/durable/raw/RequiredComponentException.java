package dev.casty.runtime.durable.raw;

import dev.casty.codec.CodecException;

/** A stored value has a {@code @Required} component that this release lacks. Another release can handle it. */
public final class RequiredComponentException extends CodecException {
    private static final long serialVersionUID = 1L;

    public RequiredComponentException(String holder, String component) {
        super(holder + " has a value in the required component " + component + ", which this release doesn't have");
    }
}
