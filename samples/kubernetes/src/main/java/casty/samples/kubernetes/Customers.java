package casty.samples.kubernetes;

import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A load generator that checks the shop's availability. Its arguments are {@code SECONDS SHOP POD...}.
 *
 * <p>Ten customers, each with a separate cart, place orders continuously through the service {@code SHOP}. At the same
 * time, each {@code POD} must accept orders directly whenever it reports ready. The last line of output begins with
 * {@code RIGHT} if every order was accepted exactly once and in time, and no pod falsely reported ready.
 */
final class Customers {
    private static final int CUSTOMERS = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    void main(String[] args) throws InterruptedException {
        // Restarted pods get new IP addresses, and by default Java caches DNS results for 30 s.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        long end =
                System.nanoTime() + Duration.ofSeconds(Long.parseLong(args[0])).toNanos();
        var customers = new ArrayList<Customer>();
        for (int i = 0; i < CUSTOMERS; i++) {
            customers.add(new Customer(args[1], "cart-" + System.nanoTime() + "-" + i, PATIENCE, end));
        }
        var inspectors = List.of(args).subList(2, args.length).stream()
                .map(pod -> new Inspector(pod, PATIENCE, end))
                .toList();
        var threads = new ArrayList<Thread>();
        customers.forEach(each -> threads.add(Thread.ofVirtual().start(each)));
        inspectors.forEach(each -> threads.add(Thread.ofVirtual().start(each)));
        for (Thread each : threads) {
            each.join();
        }
        tell(customers, inspectors);
    }

    private static void tell(List<Customer> customers, List<Inspector> inspectors) {
        customers.stream().flatMap(each -> each.complaints().stream()).forEach(System.out::println);
        inspectors.stream().flatMap(each -> each.complaints().stream()).forEach(System.out::println);
        long longest =
                customers.stream().mapToLong(Customer::longestMillis).max().orElse(0);
        boolean right = customers.stream().allMatch(each -> each.complaints().isEmpty())
                && inspectors.stream().allMatch(each -> each.complaints().isEmpty());
        System.out.printf(
                "%s: %d orders, %d asked again, the longest took %.1f s%n",
                right ? "RIGHT" : "WRONG",
                customers.stream().mapToInt(Customer::orders).sum(),
                customers.stream().mapToInt(Customer::again).sum(),
                longest / 1000.0);
    }
}
