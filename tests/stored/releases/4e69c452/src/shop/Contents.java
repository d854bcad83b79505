package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.soon;

import dev.casty.ActorSystem;
import dev.casty.tests.stored.reader.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The expected contents for one topic. Every stored deadline and period ends in 2020 or after 2119. */
abstract class Contents {
    /** The place is a folder or a JDBC URL, and the facts are those that were recorded when the data was written. */
    record Store(ActorSystem system, World world, String place, Map<String, String> then) {}

    final Store store;
    final ActorSystem system;
    final World world;
    final boolean isDatabase;
    final Sql sql;

    Contents(Store store) {
        this.store = store;
        system = store.system();
        world = store.world();
        isDatabase = store.place().startsWith("jdbc:");
        sql = new Sql(store.place());
    }

    /** Runs in the first process, which is then killed. */
    abstract void read() throws Exception;

    /**
     * Runs in the next process, with the earlier version of the application. It finds what a conversion of the data has
     * kept only in memory.
     */
    abstract void reread() throws Exception;

    final void hasFacts(String... names) throws Exception {
        soon(
                "handlers that have not run",
                List.of(),
                () -> Stream.of(names)
                        .filter(each -> !world.facts.containsKey(each))
                        .toList());
    }

    /** Pending work must resume although nothing addresses its actors, and with the ids that it had. */
    final void hasResumed(String... names) throws Exception {
        hasFacts(names);
        Stream.of(names).forEach(each -> equal(each, store.then().get(each), world.facts.get(each)));
    }

    final ClerkRef clerk(String name) {
        return ClerkRef.of(system, name);
    }

    final void send(String clerk, Clerk.How how, String to, int number) {
        clerk(clerk).once(how + " " + to + " " + number).ask(new Clerk.Send(how, to, number));
    }

    final void hasResults(String clerk, int openCalls, String... results) throws Exception {
        soon(
                "clerk " + clerk,
                new Clerk.Status(List.of(results), openCalls),
                () -> clerk(clerk).ask(new Clerk.Read()));
    }

    final void hasBooked(String agency, List<Integer> numbers) throws Exception {
        soon(
                "the calls that agency " + agency + " has handled",
                numbers,
                () -> AgencyRef.of(system, agency).ask(new Agency.Read()).stream()
                        .sorted()
                        .toList());
    }

    final void confirm(String agency, int number) {
        AgencyRef.of(system, agency).once("confirm " + number).ask(new Agency.Confirm(number));
    }

    static List<Integer> range(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }
}
