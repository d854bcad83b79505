package dev.casty;

/**
 * A message that declares its reply type, as in {@code record GetTotal() implements Request<BigDecimal>}. The compiler
 * checks every handler of the message against that type. For a message that doesn't implement this interface, the reply
 * type is inferred from its handler.
 *
 * @param <R> the reply type; {@code Void} for a plain acknowledgement
 * @since 0.1.0
 */
public interface Request<R> {}
