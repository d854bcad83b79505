package dev.casty.postgres.journal.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/**
 * The columns that identify a request. Their encodings are part of the stored format.
 *
 * <p>An actor's key and an id together may exceed what an index entry can hold, and every byte of an entry makes the
 * index larger and its random inserts more expensive. The primary key is therefore a hash of 16 bytes. It begins with a
 * hash of the actor alone, so that the rows of an actor are a range. A lookup also compares the actor and the id, so a
 * collision could make a request fail, but never give it another's reply.
 *
 * @param actor the path without the scope of a cluster, so that it stays the same if clustering is turned on or off
 * @param id the id, in which a backslash and all but printable ASCII are escaped as in Java
 * @param hash 48 bits for the actor, 79 for the actor and the id, and a last bit that is always set
 */
public record RequestKey(String actor, String id, UUID hash) {
    private static final String CLUSTER_SCOPE = "shared:";
    private static final long ID_BITS = 0xFFFF;
    private static final int ESCAPE_LENGTH = 6;
    private static final HexFormat HEX = HexFormat.of();

    /** Copying a digest is cheaper than looking one up. */
    private static final MessageDigest PROTOTYPE = lookUpSha256();

    /** Returns the key of a request to the actor with this stored path. */
    public static RequestKey of(String storedPath, String id) {
        var actor = actorOf(storedPath);
        var escaped = escape(id);
        var digest = sha256();
        long ofActor = prefix(digest, actor);
        var ofBoth = ByteBuffer.wrap(digest.digest((actor + '\0' + escaped).getBytes(UTF_8)));
        return new RequestKey(actor, escaped, new UUID(ofActor | (ofBoth.getLong() & ID_BITS), ofBoth.getLong() | 1));
    }

    /** Returns the value of the column {@code actor}. */
    static String actorOf(String storedPath) {
        return storedPath.startsWith(CLUSTER_SCOPE) ? storedPath.substring(CLUSTER_SCOPE.length()) : storedPath;
    }

    /** Returns a value below all hashes of an actor. */
    static UUID before(String actor) {
        return new UUID(prefix(sha256(), actor), 0);
    }

    /** Returns the highest possible hash of an actor. */
    static UUID last(String actor) {
        return new UUID(prefix(sha256(), actor) | ID_BITS, -1);
    }

    private static long prefix(MessageDigest digest, String actor) {
        return ByteBuffer.wrap(digest.digest(actor.getBytes(UTF_8))).getLong() & ~ID_BITS;
    }

    private static MessageDigest sha256() {
        try {
            return (MessageDigest) PROTOTYPE.clone();
        } catch (CloneNotSupportedException _) {
            return lookUpSha256();
        }
    }

    private static MessageDigest lookUpSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM supports SHA-256", e);
        }
    }

    private static String escape(String id) {
        var escaped = new StringBuilder(id.length());
        for (int i = 0; i < id.length(); i++) {
            char each = id.charAt(i);
            if (each < ' ' || each > '~' || each == '\\') {
                escaped.append("\\u").append(HEX.toHexDigits(each));
            } else {
                escaped.append(each);
            }
        }
        return escaped.toString();
    }

    static String unescape(String escaped) {
        var id = new StringBuilder(escaped.length());
        for (int i = 0; i < escaped.length(); ) {
            boolean isEscape = escaped.charAt(i) == '\\';
            id.append(isEscape ? (char) HexFormat.fromHexDigits(escaped, i + 2, i + ESCAPE_LENGTH) : escaped.charAt(i));
            i += isEscape ? ESCAPE_LENGTH : 1;
        }
        return id.toString();
    }
}
