package dev.casty.tests.money;

import java.util.List;
import java.util.stream.Collectors;

/** Writes handlers as the cases of one actor class, because a class for each would take much longer to compile. */
final class HandlerWriter {
    private static final String ADA = "\"ada\"";
    private static final String READ = "AccountRef.of(ctx, \"ada\").ask(new Account.GetBalance())";
    private static final String MAIL = "World.current().request(\"mail\");\n";

    private HandlerWriter() {}

    static void write(List<HandlerProgram> programs, Form form, Sources sources) {
        var bodies = new Bodies("Employer", form);
        var cases = programs.stream()
                .map(each -> "case \"%s\" -> {\n%s}\n"
                        .formatted(
                                each.name(),
                                bodies.place("pay" + each.seed(), body(each)).indent(4)))
                .collect(Collectors.joining());
        sources.add("Employer", Sources.template("Employer").formatted(bodies.extendsClause(), cases.indent(12)));
        bodies.addTo(sources);
    }

    static String body(HandlerProgram program) {
        var transfer = program.transfer();
        var credit = change(transfer, ADA, "100", "wage");
        var delivery = change(Transfer.DELIVERY, ADA, "100", "wage");
        return switch (program.habit()) {
            case CREDITS -> credit + MAIL;
            case VARIES_ORDER ->
                """
                for (var name : World.current().isRetry() ? List.of("bob", "ada") : List.of("ada", "bob")) {
                %s}
                """.formatted(change(transfer, "name", "50", "wage").indent(4)) + MAIL;
            case GAINS_READ -> when("World.current().isRetry()", READ + ";") + credit + MAIL;
            case SENDS_TIME -> transfer.code(ADA, "100", "ctx.clock().instant().toString()", "\"pay\"") + MAIL;
            case CHANGES_TWICE -> change(transfer, ADA, "60", "wage") + change(transfer, ADA, "40", "bonus") + MAIL;
            case TOPS_UP ->
                "wage[0] -= " + READ + ";\n" + when("wage[0] > 0", change(transfer, ADA, "wage[0]", "wage")) + MAIL;
            case POLLS ->
                when(
                                "AccountRef.of(ctx, \"escrow\").ask(new Account.GetBalance()) == 0",
                                "throw new IllegalStateException(\"the deposit has not arrived\");")
                        + delivery
                        + MAIL;
            case DRAWS_NUMBER -> change(transfer, "\"invoices\"", "1", "number") + delivery + MAIL;
            case REVERSES -> credit + mailOrReverse(transfer, "AccountRef");
            case REVERSES_THROUGH_AGENT -> credit + mailOrReverse(transfer, "AgentRef");
        };
    }

    private static String mailOrReverse(Transfer transfer, String ref) {
        if (transfer.isCommittedWithSender()) {
            return MAIL;
        }
        var ask = transfer.hasExpiringId() ? Transfer.ONCE_ASK : Transfer.ASK;
        var reversal = change(ask, ADA, "-100", "refund").replace("AccountRef", ref);
        return "try {\n    %s} catch (RuntimeException e) {\n    %s    throw e;\n}\n".formatted(MAIL, reversal);
    }

    private static String change(Transfer transfer, String name, String euros, String reference) {
        var literal = '"' + reference + '"';
        return transfer.code(name, euros, literal, literal);
    }

    private static String when(String condition, String statements) {
        return "if (%s) {\n%s}\n".formatted(condition, statements.indent(4));
    }
}
