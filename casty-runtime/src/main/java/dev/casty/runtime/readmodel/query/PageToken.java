package dev.casty.runtime.readmodel.query;

import dev.casty.query.InvalidQueryException;
import dev.casty.query.Page;
import dev.casty.runtime.storage.StableHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * The cursor of a page as text. It begins with a checksum of itself and of its query, which detects damaged and foreign
 * tokens. A forged one can only move the start of the page.
 */
final class PageToken {
    private static final int MAX_LENGTH = 4_096;
    private static final String SEPARATOR = "\0";

    private PageToken() {}

    static void requireSize(int size) {
        if (size < 1 || size > Page.MAX_SIZE) {
            throw new InvalidQueryException("the page size must be from 1 to " + Page.MAX_SIZE + ", but was " + size);
        }
    }

    /** Encodes parts that don't contain U+0000. */
    static String of(String query, List<String> parts) {
        var cursor = String.join(SEPARATOR, parts);
        var bytes = cursor.getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(ByteBuffer.allocate(Long.BYTES + bytes.length)
                        .putLong(StableHash.of(query + SEPARATOR + cursor))
                        .put(bytes)
                        .array());
    }

    /** Passes the parts of a token to a parser, which may throw any unchecked exception to reject them. */
    static <T> T parse(String query, String token, Function<List<String>, T> parser) {
        try {
            var bytes = Base64.getUrlDecoder().decode(token.length() > MAX_LENGTH ? "" : token);
            var parts = List.of(new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8)
                    .split(SEPARATOR, -1));
            if (of(query, parts).equals(token)) {
                return parser.apply(parts);
            }
        } catch (RuntimeException malformed) {
            // Its message may quote the token.
        }
        throw new InvalidQueryException(
                "the page token must come from the previous page of the same query, with the same filters and order");
    }
}
