package casty.samples.service;

/** Charges cards. */
interface Bank {
    /**
     * Charges a customer and returns the receipt.
     *
     * @param key the idempotency key. The bank charges each key only once, so a charge can be retried
     * @throws RefusedException if the charge is declined
     */
    String charge(String key, String customer, int cents);
}
