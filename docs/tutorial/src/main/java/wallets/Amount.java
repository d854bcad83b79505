package wallets;

/** A positive amount of money. */
// region amount
record Amount(int cents) {
    Amount {
        if (cents <= 0) {
            throw new InvalidAmountException(cents);
        }
    }
}
// endregion amount
