package dev.casty.tests.transactions.contention;

/**
 * The state that an operation has found in a purse, and its change.
 *
 * @param version the number of earlier bookings
 * @param cents 0 for a read
 */
record Access(int purse, int version, long balance, long cents) {
    static Access parse(String text) {
        var words = text.split("/", -1);
        return new Access(
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Long.parseLong(words[2]),
                Long.parseLong(words[3]));
    }

    boolean isWrite() {
        return cents != 0;
    }

    Access asRead() {
        return new Access(purse, version, balance, 0);
    }

    /** Returns the read that follows this write. */
    Access result() {
        return new Access(purse, version + 1, balance + cents, 0);
    }

    @Override
    public String toString() {
        return purse + "/" + version + "/" + balance + "/" + cents;
    }
}
