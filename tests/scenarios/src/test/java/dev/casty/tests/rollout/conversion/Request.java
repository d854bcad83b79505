package dev.casty.tests.rollout.conversion;

/** A request to a wallet. The id of a payment or a reservation is also its {@code once} id. */
record Request(Operation operation, String wallet, String id, String receiver, long cents) {
    enum Operation {
        /** Named after its record. It delivers the money to the receiver. */
        PAY,
        /** Named after its record. A reminder returns the money to the wallet. */
        RESERVE,
        /** Keeps the name of its record through {@code @StableName}. */
        TOTAL,
        /** Remains a record, whose handler has {@code @On(Audit.class)}. */
        AUDIT
    }

    static Request pay(String wallet, String id, String receiver, long cents) {
        return new Request(Operation.PAY, wallet, id, receiver, cents);
    }

    static Request reserve(String wallet, String id, long cents) {
        return new Request(Operation.RESERVE, wallet, id, wallet, cents);
    }

    static Request total(String wallet) {
        return new Request(Operation.TOTAL, wallet, "none", wallet, 0);
    }

    /** Asks for the bookings of a wallet, and whether it has the reminder. */
    static Request audit(String wallet, String reminder) {
        return new Request(Operation.AUDIT, wallet, reminder, wallet, 0);
    }

    String line() {
        return String.join(" ", operation.name(), wallet, id, receiver, String.valueOf(cents));
    }
}
