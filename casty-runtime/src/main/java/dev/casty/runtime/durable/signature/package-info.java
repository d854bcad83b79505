/**
 * Type signatures: short strings that record which type a value was written as, because the bytes alone can't
 * distinguish an {@code Instant} from a {@code Duration}. The processor generates a signature for each type, and this
 * package parses it and compares it with that of another version.
 *
 * <table> <caption>Notation</caption>
 * <tr><td>{@code Z B S C I J F D}</td><td>a primitive, boxed or not, with its letter from the class file
 * format</td></tr>
 * <tr><td>{@code T N E A U X}</td><td>{@code String}, {@code BigInteger}, {@code BigDecimal}, {@code URI},
 * {@code UUID}, {@code byte[]}</td></tr>
 * <tr><td>{@code u i d l t n o f p y m r s z}</td><td>a {@code java.time} type; see
 * {@link dev.casty.runtime.durable.signature.TypeShape.Scalar}</td></tr>
 * <tr><td>{@code e R}</td><td>any enum; any ref, recipient or asker</td></tr>
 * <tr><td>{@code [T ?T} &#123;{@code TI}</td><td>an array or collection, an optional and a map, each followed by its
 * contents</td></tr>
 * <tr><td>{@code (sku:Tpieces:I)}</td><td>a record with its components</td></tr>
 * <tr><td>{@code <Card:(number:T)Cash:()>}</td><td>a sealed type with its permitted subtypes, or an actor's
 * behaviors</td></tr>
 * <tr><td>{@code #1;}</td><td>a back reference to the second record or sealed type in this signature</td></tr>
 * <tr><td>{@code "shop.CurrencyCodec"}</td><td>a type with a custom codec</td></tr>
 * <tr><td>{@code .}</td><td>an unknown type</td></tr>
 * </table>
 *
 * <p>No type is a prefix of another, so types can be concatenated.
 *
 * <p>The type is followed by {@code |} and its {@linkplain dev.casty.runtime.durable.signature.Mark marks}. In
 * {@code (cents:Iemail:T)|*0.email:}, the component {@code email} of the first record is sensitive. A mark without a
 * component, such as {@code *:}, applies to the whole value.
 */
@NullMarked
package dev.casty.runtime.durable.signature;

import org.jspecify.annotations.NullMarked;
