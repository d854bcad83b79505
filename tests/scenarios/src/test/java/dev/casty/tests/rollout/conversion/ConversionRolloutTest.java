package dev.casty.tests.rollout.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.rollout.conversion.Customers.Route;
import dev.casty.tests.rollout.conversion.Reply.Booking;
import dev.casty.tests.rollout.conversion.Request.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a cluster from message records to methods, and back, while customers move money. Each node leaves a pending
 * delivery, a pending reminder and their {@code once} ids behind. They are held until all nodes have been replaced, so
 * only the other style can complete them.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class ConversionRolloutTest {
    private static final int NODES = 3;
    private static final long INITIAL_CENTS = 1_000_000;

    /** The requests whose effects are held now. */
    private final List<Request> held = new ArrayList<>();

    /** The requests whose effects have ever been held, with their first replies. */
    private final Map<Request, Reply> firstReplies = new HashMap<>();

    @Test
    void aServiceGoesFromRecordsToMethodsAndBack(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        TestSchema.assumeInstalled();
        System.out.println("After a failure, the logs stay in " + folder);
        var records = Version.records(folder);
        var methods = Version.methods(folder);
        try (var service = new Service(folder, TestSchema.create().url())) {
            for (int i = 0; i < NODES; i++) {
                service.start(records);
            }
            try (var customers = new Customers(service)) {
                rollOut(service, customers, records, methods);
                rollOut(service, customers, methods, records);

                var all = new HashSet<>(customers.finish());
                all.addAll(firstReplies.keySet());
                assertEachIsBookedOnce(service, all);
                System.out.println(all.size() + " payments and reservations, " + firstReplies.size() + " of them held");
            }
        }
    }

    private void rollOut(Service service, Customers customers, Version from, Version to)
            throws IOException, InterruptedException {
        var old = service.nodes();
        for (var node : old) {
            leaveWorkOn(node, service);
            service.replace(node, to);
            if (!node.equals(old.getLast())) {
                awaitCallsBetween(from, to, customers);
            }
            assertFirstRepliesAreRepeated(service);
            held.forEach(each -> assertIsPending(service, each));
        }
        for (var each : held) {
            service.release(each.id());
        }
        for (var each : held) {
            var booking = patiently()
                    .until(() -> bookings(service, each), all -> !all.isEmpty())
                    .getFirst();
            assertThat(booking.origin()).isEqualTo(firstReplies.get(each).handler());
            assertThat(booking.handler()).startsWith(to.style());
        }
        held.clear();
    }

    /**
     * Creates a held delivery and a held reminder on a wallet that the node hosts. Tries one wallet after the other,
     * because the cluster decides where they run, and may move one at any moment.
     */
    private void leaveWorkOn(NodeProcess node, Service service) {
        var wallets = Stream.iterate(0, each -> each + 1)
                .map(each -> node.name() + "-w" + each)
                .iterator();
        patiently().until(() -> tryToLeaveWork(wallets.next(), node.name(), service));
    }

    private boolean tryToLeaveWork(String wallet, String node, Service service) throws IOException {
        if (!service.ask(Request.total(wallet)).handler().equals(node)) {
            return false;
        }
        var requests = List.of(
                Request.pay(wallet, wallet + "-payment", wallet + "-receiver", 7),
                Request.reserve(wallet, wallet + "-reservation", 11));
        for (var each : requests) {
            service.hold(each.id());
            firstReplies.put(each, service.ask(each));
            held.add(each);
        }
        return requests.stream()
                .allMatch(each -> firstReplies.get(each).handler().equals(node));
    }

    private static void awaitCallsBetween(Version one, Version other, Customers customers) {
        var expected = Stream.concat(Stream.of(Operation.values()).map(Operation::name), Stream.of(Route.DELIVERY))
                .flatMap(each -> Stream.of(
                        new Route(each, one.style(), other.style()), new Route(each, other.style(), one.style())))
                .toList();
        customers.startPeriod();
        patiently().untilAsserted(() -> assertThat(customers.routes()).containsAll(expected));
    }

    /** A reply has the handler's node and a counter, so a second execution would give another one. */
    private void assertFirstRepliesAreRepeated(Service service) {
        firstReplies.forEach((request, reply) -> assertThat(service.ask(request))
                .as("the reply to a repetition of %s", request)
                .extracting(Reply::handler, Reply::value)
                .containsExactly(reply.handler(), reply.value()));
    }

    private static void assertIsPending(Service service, Request request) {
        var audit = service.ask(Request.audit(request.receiver(), request.id()));
        assertThat(audit.bookings()).as("the bookings of %s", request).isEmpty();
        assertThat(audit.hasReminder())
                .as("%s has a reminder", request)
                .isEqualTo(request.operation() == Operation.RESERVE);
    }

    private static List<Booking> bookings(Service service, Request request) {
        return service.ask(Request.audit(request.receiver(), request.id())).bookings().stream()
                .filter(each -> each.id().equals(request.id()))
                .toList();
    }

    /** The expected totals add up to the initial ones, so no money is created or lost. */
    private static void assertEachIsBookedOnce(Service service, Set<Request> all) {
        var totals = new TreeMap<String, Long>();
        for (var each : all) {
            totals.put(each.wallet(), totals.getOrDefault(each.wallet(), INITIAL_CENTS) - each.cents());
            totals.put(each.receiver(), totals.getOrDefault(each.receiver(), INITIAL_CENTS) + each.cents());
        }
        totals.forEach((wallet, total) -> {
            var ids = all.stream()
                    .filter(each -> each.receiver().equals(wallet))
                    .map(Request::id)
                    .toList();
            var audit = patiently()
                    .until(
                            () -> service.ask(Request.audit(wallet, "none")),
                            each -> each.bookings().size() >= ids.size());
            assertThat(audit.bookings()).extracting(Booking::id).containsExactlyInAnyOrderElementsOf(ids);
            assertThat(service.ask(Request.total(wallet)).value())
                    .as("the total of %s", wallet)
                    .isEqualTo(total.toString());
        });
    }

    private static ConditionFactory patiently() {
        return await().atMost(Service.TIMEOUT).pollDelay(Duration.ZERO).pollInSameThread();
    }
}
