package dev.casty.tests.reports;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes the source code of one release of a program. */
final class Sources {
    private static final String HEADER = """
        package %s;

        import dev.casty.annotation.*;
        import dev.casty.stream.Logged;
        import dev.casty.tests.reports.application.Report;
        import java.math.BigDecimal;
        import java.sql.*;
        import java.time.*;
        import java.util.*;

        """;

    private static final String ACCOUNT = """
        @Actor @Durable @Keyed("account$ID") @Emits(Account.Event.class) $ANNOTATIONS
        public final class Account {
            public enum Tier { $TIERS }
            public record Pay(int cents, String email $[, int fee, String phone]) {}
            public record Verify() {}
            public record Close() {}
            public record Forget(boolean deletes) {}
            public record Read() {}
            public record State(long balance, int changes, String email $[, String phone] $COMPONENTS) {}

            public sealed interface Event {}
            public record Paid(int cents, @Sensitive String email $[, int fee, @Sensitive String phone]) implements Event {}
            public record Verified() implements Event {}
            public record Closed() implements Event {}

            final String owner;
            long balance;
            int changes;
            @Sensitive String email;
            $[@Sensitive String phone;]

            Account(String owner) { this.owner = owner; }

            private int changed() { changes++; return $RELEASE; }

            @On int pay(Pay pay, AccountContext ctx) {
                balance += pay.cents() / $UNIT;
                email = pay.email();
                $[phone = pay.phone();]
                ctx.emit(new Paid(pay.cents(), email $[, pay.fee(), phone]));
                return changed();
            }
            @On int verify(Verify verify, AccountContext ctx) { ctx.emit(new Verified()); return changed(); }
            @On int close(Close close, AccountContext ctx) { ctx.emit(new Closed()); ctx.deleteState(); return changed(); }
            @On int forget(Forget forget, AccountContext ctx) {
                email = null;
                $[phone = null;]
                ctx.erase();
                if (forget.deletes()) ctx.deleteState();
                return changed();
            }
            @On State read(Read read) { return new State(balance, changes, email $[, phone] $FIELDS); }
        $MEMBERS}
        """;

    private static final String REFUNDS = """
        public record Refund(int cents) {}
        public record Refunded(int cents, @Sensitive String email) implements Event {}
        @On int refund(Refund refund, AccountContext ctx) {
            balance -= refund.cents() / $UNIT;
            ctx.emit(new Refunded(refund.cents(), email));
            return changed();
        }
        """;

    private static final String MIGRATION = """
        record Euros(long balance) {}
        record Cents(long balance) {}
        @Migrate(from = 1, sameMeaning = {Pay.class, Verify.class, Close.class, Forget.class, Read.class, Paid.class%s})
        static Cents toCents(Euros old) { return new Cents(old.balance() * 100); }
        """;

    private static final String REVERSION = """
        @Revert(to = 1) static Euros toEuros(Cents state) { return new Euros(state.balance() / 100); }
        """;

    private static final String TILL = """
        @Actor @Durable @Keyed("till$ID") @Emits(Till.Sold.class) @EventLog
        public final class Till {
            public record Sell(int cents) {}
            public record Sold(int cents) {}

            long total;

            Till(String name) {}

            @On int sell(Sell sell, TillContext ctx) { total += sell.cents(); ctx.emit(new Sold(sell.cents())); return $RELEASE; }
        }
        """;

    private static final List<String> BATCH_OPTIONS =
            List.of("", ", batchSize = 3", ", partitionBy = Projection.EMITTER");

    private final Program program;
    private final ReleaseShape release;

    private Sources(Program program, ReleaseShape release) {
        this.program = program;
        this.release = release;
    }

    /** Returns the source texts by file name. */
    static Map<String, String> of(Program program, ReleaseShape release) {
        var writer = new Sources(program, release);
        var files = new TreeMap<String, String>();
        writer.add(files, "Account", writer.account());
        if (release.hasTills()) {
            writer.add(files, "Till", TILL);
        }
        release.projections().forEach(each -> writer.add(files, each.className(), writer.projection(each)));
        return files;
    }

    /** Text within {@code $[...]} is only in a release with the added components. */
    private void add(Map<String, String> files, String className, String template) {
        files.put(
                program.id() + "/" + className + ".java",
                HEADER.formatted(program.id())
                        + template.replaceAll(" ?\\$\\[(.*?)]", release.has(Change.ADDS_COMPONENTS) ? " $1" : "")
                                .replace("$ID", program.id())
                                .replace("$RELEASE", "" + release.number())
                                .replace("$UNIT", "" + release.unit()));
    }

    private String account() {
        boolean migrates = release.unit() == 1;
        var members = eachField(Sources::field)
                + when(release.has(Change.ADDS_EVENT_CLASS), REFUNDS)
                + when(migrates, migration())
                + when(release.has(Change.MIGRATES_REVERSIBLY), REVERSION)
                + (release.view() == null ? "" : view(release.view()));
        return ACCOUNT.replace(
                        "$ANNOTATIONS",
                        when(release.logsEvents(), "@EventLog ")
                                + when(release.isQueryable(), "@Queryable ")
                                + when(migrates, "@StateVersion(2)"))
                .replace(
                        "$TIERS",
                        release.has(Change.RENAMES_STORED_CONSTANT)
                                ? "SILVER, @StableName(\"GOLD\") ACE, BASIC"
                                : "GOLD, BASIC, SILVER")
                .replace("$COMPONENTS", eachField(each -> ", " + each.type().source + " " + each.name()))
                .replace("$FIELDS", eachField(each -> ", " + each.name()))
                .replace("$MEMBERS", members.indent(4));
    }

    /** Messages and events have cents in both releases. */
    private String migration() {
        return MIGRATION.formatted(eachField(each -> ", " + each.message() + ".class")
                + when(release.has(Change.ADDS_EVENT_CLASS), ", Refund.class, Refunded.class"));
    }

    private String eachField(Function<Field, String> text) {
        return release.fields().stream().map(text).collect(joining());
    }

    private static String field(Field field) {
        return """
            %2$s %1$s;
            public record %3$s(%2$s value) {}
            @On int on%3$s(%3$s message) { %1$s = message.value(); return changed(); }
            """.formatted(field.name(), field.type().source, field.message());
    }

    private static String view(ViewShape view) {
        var row = "changes %% %d == 0 ? null : new Row(%s)"
                .formatted(
                        view.period(),
                        view.columns().stream().map(Column::expression).collect(joining(", ")));
        return """
            public enum Level { %s }
            public record Row(%s) {}
            @View(version = %d) %s row() { return %s; }
            """.formatted(
                        String.join(", ", view.levels()),
                        view.columns().stream()
                                .map(each -> when(each.isIndexed(), "@Indexed ") + each.source() + " " + each.name())
                                .collect(joining(", ")),
                        view.version(),
                        view.returnsOptional() ? "Optional<Row>" : "Row",
                        view.returnsOptional() ? "Optional.ofNullable(" + row + ")" : row);
    }

    private String projection(ProjectionShape shape) {
        boolean hasFees = release.has(Change.ADDS_COMPONENTS);
        var handlers = handler(shape, 0, "Account.Paid", "event.cents()", hasFees ? "event.fee()" : "0")
                + handler(shape, 1, "Account.Verified", "0", "0")
                + when(
                        release.has(Change.ADDS_EVENT_CLASS),
                        handler(shape, 2, "Account.Refunded", "-event.cents()", "0"))
                + when(shape.includesTills(), handler(shape, 2, "Till.Sold", "event.cents()", "0"));
        return """
            @Projection(value = "%s", of = {Account.class%s}, partitions = %d%s)
            @Ignores(Account.Closed.class)
            public record %s(Report report) {
            %s    @OnRebuild void clear(%s) throws SQLException { report.clear(%s, "%1$s"); }
            }
            """.formatted(
                        shape.name(),
                        when(shape.includesTills(), ", Till.class"),
                        shape.partitions(),
                        BATCH_OPTIONS.get(Math.floorMod(shape.name().hashCode(), BATCH_OPTIONS.size())),
                        shape.className(),
                        handlers.indent(4),
                        when(!program.setup().usesJpa(), "Connection connection"),
                        connection());
    }

    private String handler(ProjectionShape shape, int style, String event, String cents, String fee) {
        var emitter = event.substring(0, event.indexOf('.'));
        return """
            @On void on%s(%s%s) throws SQLException {
                %sreport.add(%s, Report.Style.%s, new Report.Entry("%s", "%s " + %s, %s, %s, %b));
            }
            """.formatted(
                        event.replace(".", ""),
                        shape.sharesLines() ? event + " event" : "Logged<" + event + "> logged",
                        when(!program.setup().usesJpa(), ", Connection connection"),
                        when(!shape.sharesLines(), "var event = logged.event();\n    "),
                        connection(),
                        shape.styles().get(style),
                        shape.name(),
                        emitter,
                        shape.sharesLines() ? "Math.abs(" + cents + ") % 3" : "logged.key()",
                        cents,
                        fee,
                        !shape.sharesLines());
    }

    private String connection() {
        return program.setup().usesJpa() ? "null" : "connection";
    }

    private static String when(boolean condition, String text) {
        return condition ? text : "";
    }
}
