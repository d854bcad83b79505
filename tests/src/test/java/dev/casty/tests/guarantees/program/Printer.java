package dev.casty.tests.guarantees.program;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;

/** Prints a program as Java source, or on one line. */
public final class Printer {
    private Printer() {}

    /** Returns a test method that can be pasted into {@code GuaranteesTest}, given imports from this package. */
    public static String asTest(Program program) {
        return """
            @Test
            void seed%dKeepsTheGuarantees() {
                var program = new Program(
                        %s, %dL, %b,
                        List.of(%s),
                        List.of(%s));

                assertThat(Checker.violations(program)).isEmpty();
            }
            """.formatted(
                        Math.abs(program.seed()),
                        source(program.storage()),
                        program.seed(),
                        program.newArguments(),
                        lines(program.actors()),
                        lines(program.actions()));
    }

    /** Returns the program without Java's punctuation. */
    public static String asLine(Program program) {
        var parts = new ArrayList<Object>(program.actors());
        parts.addAll(program.actions());
        var line = parts.stream().map(Printer::source).collect(joining("; "));
        return (program.newArguments() ? "newArguments; " : "")
                + line.replace("List.of", "").replaceAll("new |\"|\\w+\\.", "").replaceAll("(?<=\\w)\\(\\)", "");
    }

    private static String lines(List<?> values) {
        return values.stream().map(each -> "\n" + " ".repeat(20) + source(each)).collect(joining(","));
    }

    private static String source(Object value) {
        return switch (value) {
            case String text -> '"' + text + '"';
            case Integer number when number == Command.ALWAYS -> "Command.ALWAYS";
            case Enum<?> constant -> name(constant.getDeclaringClass()) + "." + constant.name();
            case List<?> list -> list.stream().map(Printer::source).collect(joining(", ", "List.of(", ")"));
            case Record record -> "new " + name(record.getClass()) + "(" + arguments(record) + ")";
            default -> value.toString();
        };
    }

    private static String arguments(Record record) {
        var arguments = new ArrayList<String>();
        for (var component : record.getClass().getRecordComponents()) {
            try {
                arguments.add(source(component.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        }
        return String.join(", ", arguments);
    }

    private static String name(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }
}
