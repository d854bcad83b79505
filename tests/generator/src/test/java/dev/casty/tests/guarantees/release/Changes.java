package dev.casty.tests.guarantees.release;

import dev.casty.tests.guarantees.program.Release;

/** The edits that turn the sources of the first release into those of another. */
final class Changes {
    /** The worker's name in the first release. */
    private static final String WORKER = ReleaseLoader.PACKAGE + ".Worker";

    private final Sources sources;

    Changes(Sources sources) {
        this.sources = sources;
    }

    /** Makes the changes that the compiler must accept. */
    void apply(Release release) {
        changeComponents();
        replaceFollower();
        changeHandlers();
        limitAttempts(1);
        changeShop(release);
        changeBank();
        if (release == Release.ONE_WAY) {
            sendNewMessage();
        } else {
            keepMessageNames();
        }
        if (release == Release.MIGRATING) {
            migrate();
        }
        renameClasses();
    }

    /** Widens, renames, removes and adds a component of the record that all messages and states contain. */
    private void changeComponents() {
        sources.replace("Cargo", "int amount", "long amount");
        sources.replace("Cargo", "String text", "@StableName(\"text\") String contents");
        sources.replace("Cargo", "\\btext\\.", "contents.");
        sources.replace("Cargo", "@Dropped\\(\"origin\"\\)", "@Dropped(\"note\")");
        sources.replace("Cargo", "@Nullable String note", "java.util.Optional<String> origin");
        sources.replace("Cargo", "remark\\)", "java.util.Optional.ofNullable($0)");
    }

    private void replaceFollower() {
        sources.replace("Worker", "OldExporter", "NewExporter");
        sources.replace("Interpreter", "OldExporter", "NewExporter");
    }

    /** Removes a behavior's handler for events, and adds one for deliveries. */
    private void changeHandlers() {
        sources.replace("Worker", "Published message", "Delivery message");
        sources.replace("Worker", "published\\(message", "delivery(message");
    }

    void limitAttempts(int attempts) {
        sources.replace("Worker", "DELIVERY_ATTEMPTS = 0", "DELIVERY_ATTEMPTS = " + attempts);
        sources.replace("Worker", "void delivery\\(", "@Retry(maxAttempts = " + attempts + ") $0");
        sources.replace("Worker", "void published\\(", "@Retry(maxAttempts = " + attempts + ") $0");
    }

    /** Adds a column, an event's component and a step, and renames a step. A release that stays rolled back must not run its new step. */
    private void changeShop(Release release) {
        sources.replace("Account", "@Indexed int sales", "$0, @Indexed int erased");
        sources.replace("Account", "new Row\\(sales.size\\(\\)", "$0, erased");
        sources.replace("Account", "@Nullable String buyer", "$0, java.util.Optional<String> channel");
        sources.replace(
                "Account", "new Sold\\(sell.sale\\(\\), sell.buyer\\(\\)", "$0, java.util.Optional.of(\"web\")");
        sources.replace("Purchase", "void debit", "@StableName(\"debit\") void withdraw");
        sources.replace(
                "Purchase",
                "@Await",
                (release == Release.COMPATIBLE ? "@Retired " : "")
                        + "@Step(undo = \"release\") void reserve() {} void release() {} $0");
    }

    /** Adds a view, a field and a message's component, and renames a field and a step. */
    private void changeBank() {
        sources.replace(
                "BankAccount",
                "record Read",
                "record Row(@Indexed int cents) {} @View Row row() { return new Row(balance); } $0");
        sources.replace("TypedBank", "OptionalInt.empty\\(\\)", """
            OptionalInt.of(BankAccountRef.view(system).centsAtLeast(0).stream()
                    .filter(each -> each.key().equals(String.valueOf(key)))
                    .mapToInt(each -> each.row().cents())
                    .findFirst()
                    .orElse(-1))\
            """);
        sources.replace("BankAccount", "int balance = ", "int bookings; @StableName(\"balance\") $0");
        sources.replace("BankAccount", "balance \\+=", "bookings++; $0");
        sources.replace("BankAccount", "(?<!\")\\bbalance\\b", "funds");
        sources.replace("BankAccount", "int amount\\) \\{", "int amount, java.util.Optional<String> note) {");
        sources.replaceEverywhere("new (BankAccount\\.)?Book\\(" + Sources.ARGUMENTS, "$0, java.util.Optional.empty()");
        sources.replace("Payment", "void pay", "@StableName(\"pay\") void charge");
    }

    private void sendNewMessage() {
        sources.replace("Worker", "record Read\\(", """
            record Parcel(int effect, Peers peers, Cargo cargo) {}

            @On
            @Retry(maxAttempts = 1)
            void parcel(Parcel parcel, WorkerContext ctx) {
                delivery(new Delivery(parcel.effect(), parcel.peers(), parcel.cargo()), ctx);
            }

            $0\
            """);
        sources.replace("Interpreter", "Worker\\.Delivery", "Worker.Parcel");
    }

    /** Nodes identify a message only by its own stable name. One of the messages is renamed as well. */
    private void keepMessageNames() {
        var name = "@StableName(value = \"" + WORKER + "\\$$1\"";
        sources.replace(
                "Worker",
                "record (\\w+)\\([^{]*implements Event",
                name + ") @dev.casty.annotation.SubtypeName(\"$1\") $0");
        sources.replace("Worker", "(?m)^ +record (?!Receipt)(\\w+)\\(", name + ") $0");
        sources.replaceEverywhere("(?<!\\$)\\bDelivery\\b", "Shipment");
    }

    /** Negates the stored changes, so that a migration that is skipped or repeated shows in the next snapshot. */
    private void migrate() {
        sources.replace("Worker", "@Durable", "$0 @StateVersion(2)");
        sources.replace("Worker", "@OnStart", """
            record Changes(List<Integer> changes) {}

            @Migrate(from = 1, sameMeaning = {
                Deaf.class, DeferredInvocation.class, DeferredRequest.class, Exported.class, Happened.class,
                Invocation.class, Published.class, Read.class, Reminder.class, Reply.class, Request.class,
                Shipment.class, Signal.class, Tick.class
            })
            static Changes negate(Changes old) {
                return new Changes(old.changes().stream().map(each -> -each).toList());
            }

            $0\
            """);
        sources.replace("Worker", "List\\.copyOf\\(changes\\)", "negate(new Changes(changes)).changes()");
        sources.replace("Interpreter", "changes\\.add\\(", "$0-");
    }

    /** Renames the emitter, one of its fields and its behavior. */
    private void renameClasses() {
        sources.replaceEverywhere("(?<!\\.)\\bWorker(Ref|Context)?\\b", "Senior$0");
        sources.replace("Worker", "@Actor\\(.*\\)", "$0 @StableName(\"" + WORKER + "\")");
        sources.replaceEverywhere("\\bopenCalls\\b", "awaitedCalls");
        sources.replace("Worker", "List<Integer> awaitedCalls", "@StableName(\"openCalls\") $0");
        sources.replace("Worker", "\\bDeaf\\b", "Selective");
        sources.replace("Worker", "final class Selective", "@StableName(\"Deaf\") $0");
    }
}
