package casty.samples.tips;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.UUID;

final class Addresses {
    private Addresses() {}

    static String normalize(String address) {
        return address.strip().toLowerCase(Locale.ROOT);
    }

    /** Returns the key of an {@link Email}. It is a hash, because actors' names appear in logs and can't be erased. */
    static String keyOf(String address) {
        return UUID.nameUUIDFromBytes(normalize(address).getBytes(UTF_8)).toString();
    }
}
