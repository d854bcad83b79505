package bank;

import java.util.Arrays;
import java.util.List;

/** The stored data of actors without a state: random initial values, and more than 1 MiB of replies after a deletion. */
final class StoredValues extends Contents {
    private static final List<String> VOUCHERS = List.of("unused", "used");
    private static final int REPLY_BYTES = 400_000;

    StoredValues(Store store) {
        super(store);
    }

    private void replies() throws Exception {
        for (int number : List.of(1, 2, 3, 4)) {
            answers(
                    "the checksum of reply " + number,
                    Arrays.hashCode(Archive.pattern(REPLY_BYTES, number)),
                    () -> Arrays.hashCode(ArchiveRef.of(system, "closed")
                            .once("print " + number)
                            .ask(new Archive.Print(REPLY_BYTES))));
        }
    }

    @Override
    void read() throws Exception {
        surely(() -> VoucherRef.of(system, "used").ask(new Voucher.Use()));
        reread();
    }

    @Override
    void reread() throws Exception {
        for (var name : VOUCHERS) {
            answers(
                    "the code of voucher " + name,
                    then.get("same-code-" + name),
                    () -> VoucherRef.of(system, name).ask(new Voucher.GetCode()));
            answers(
                    "whether voucher " + name + " exists",
                    name.equals("used"),
                    () -> VoucherRef.find(system, name).isPresent());
        }
        replies();
        answers(
                "whether a repetition has revived the deleted actor",
                false,
                () -> ArchiveRef.find(system, "closed").isPresent());
    }
}
