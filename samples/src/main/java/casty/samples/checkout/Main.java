package casty.samples.checkout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;

/** Repeatedly kills a shop while it processes orders, and then reconciles its records with the bank's. */
final class Main {
    private static final int KILLS = 3;
    private static final int MOST_MILLIS = 500;

    /** The optional arguments are the number of kills and the number of nodes, which is 1 or 3. */
    void main(String[] args) throws Exception {
        int kills = args.length == 0 ? KILLS : Integer.parseInt(args[0]);
        boolean isCluster = args.length > 1 && args[1].equals("3");
        var folder = Files.createTempDirectory("checkout");
        try (var bank = new Bank()) {
            System.setProperty(Bank.ADDRESS_PROPERTY, bank.address());
            if (isCluster) {
                new ThreeNodes(folder, bank).run(kills);
            } else {
                run(kills, folder, bank);
            }
        }
        PathUtils.deleteDirectory(folder); // skipped after a failure, so that the journals can be inspected
    }

    private static void run(int kills, Path folder, Bank bank) throws IOException, InterruptedException {
        var killed = new ShopProcess(Shop.class, folder, 0, MOST_MILLIS, List.of());
        for (int i = 0; i < kills; i++) {
            killed.runAndKill();
        }
        IO.println("the shop was killed " + kills + " times");
        // region compare
        try (var system = Shop.start(folder)) {
            var books = new Books(system);
            books.compare(List.of(killed), bank);
            IO.println(books);
        }
        // endregion compare
    }
}
