package dev.casty.spi;

/**
 * The content of the resource that lists an actor, such as {@code shop.CartDispatch 1}.
 *
 * @param generated the binary name of the actor's generated {@code ActorType}
 * @param isCurrent whether the name is followed by this runtime's {@linkplain GeneratedCode version}
 * @since 0.1.0
 */
public record ActorListing(String generated, boolean isCurrent) {
    /** Parses the text that the processor's {@code ActorIndexWriter} writes. */
    public static ActorListing parse(String text) {
        var words = text.strip().split(" ", 2);
        return new ActorListing(words[0], words.length > 1 && words[1].equals(String.valueOf(GeneratedCode.VERSION)));
    }
}
