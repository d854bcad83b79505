package bank;

/** A snapshot of each kind of collection, followed by edits. The reader adds its own edits to those. */
final class StoredEdits extends Contents {
    private static final int ROUNDS = 3;

    StoredEdits(Store store) {
        super(store);
    }

    @Override
    void read() throws Exception {
        bank.checkDepot("edited", ROUNDS);
        bank.editDepot("edited", ROUNDS);
        bank.editDepot("edited", ROUNDS + 1);
        reread();
    }

    @Override
    void reread() throws Exception {
        bank.checkDepot("edited", ROUNDS + 1);
        bank.checkDepot("exported", ROUNDS);
    }
}
