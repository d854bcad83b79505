package casty.samples.provided;

/** A client for the shop's bank. A real client holds a connection, so it can't be serialized or persisted. */
@FunctionalInterface
interface Bank {
    /** Charges an account once for each idempotency key, and returns the receipt. */
    String charge(String key, String account, int cents);
}
