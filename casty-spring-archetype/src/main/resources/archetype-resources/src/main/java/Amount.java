package $package;

/** A positive amount of money. */
record Amount(int cents) {
    Amount {
        if (cents <= 0) {
            throw new InvalidAmountException(cents);
        }
    }
}
