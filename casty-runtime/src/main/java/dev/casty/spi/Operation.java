package dev.casty.spi;

/**
 * The generated record that carries the arguments of an operation. Do not implement this interface yourself.
 *
 * @param <A> the actor class that has the operation
 * @since 0.1.0
 */
public interface Operation<A> {
    /**
     * Returns the name of the operation, such as {@code "Cart.add"}. The parameter also keeps this method apart from
     * the accessor of an argument called {@code name}.
     *
     * @param qualified whether the name starts with the package, as in {@code "shop.Cart.add"}
     */
    String name(boolean qualified);
}
