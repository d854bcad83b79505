package casty.samples.billing;

/** An external service that charges each idempotency key at most once. */
interface PaymentProvider {
    /** Returns false if the card is declined, and throws if the outcome is unknown. */
    boolean charge(String idempotencyKey, String customer, int cents);

    /** Refunds the charge with this key if there is one, and declines any later charge with it. */
    void refund(String idempotencyKey);
}
