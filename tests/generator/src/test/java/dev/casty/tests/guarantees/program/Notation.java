package dev.casty.tests.guarantees.program;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text form of a program, in which regressions are stored. A record is its name and its components in parentheses,
 * a list is in brackets, and {@code #} starts a comment.
 */
public final class Notation {
    /** Commas are only for the reader. */
    private static final Pattern TOKEN = Pattern.compile("#.*|\"[^\"]*\"|[-\\w]+|[^\\s,]");

    private static final String ALWAYS = "ALWAYS";

    private final Deque<String> tokens;

    private Notation(String text) {
        tokens = TOKEN.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(each -> !each.startsWith("#"))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Returns a program with one line for each actor and action. */
    public static String print(Program program) {
        return components(program)
                .map(each -> each instanceof List<?> list && !list.isEmpty()
                        ? list.stream().map(Notation::format).collect(joining(",\n    ", "[\n    ", "\n]"))
                        : format(each))
                .collect(joining(", ", "Program(", ")\n"));
    }

    /** Returns a part of a program on one line. */
    public static String format(Object value) {
        return switch (value) {
            case String text -> '"' + text + '"';
            case Integer number when number == Command.ALWAYS -> ALWAYS;
            case List<?> list -> list.stream().map(Notation::format).collect(joining(", ", "[", "]"));
            case Record record ->
                record.getClass().getSimpleName()
                        + components(record).map(Notation::format).collect(joining(", ", "(", ")"));
            default -> value.toString();
        };
    }

    private static Stream<Object> components(Record record) {
        return Stream.of(record.getClass().getRecordComponents()).map(each -> {
            try {
                return each.getAccessor().invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("can't read " + each, e);
            }
        });
    }

    /** Reads what {@link #print} has written. */
    public static Program parse(String text) {
        var notation = new Notation(text);
        var program = (Program) notation.read(Program.class);
        if (!notation.tokens.isEmpty()) {
            throw new IllegalArgumentException("the program must end before " + notation.tokens.peek());
        }
        return program;
    }

    private Object read(Type type) {
        if (type instanceof ParameterizedType list) {
            return readList(list.getActualTypeArguments()[0]);
        }
        var token = tokens.remove();
        var expected = (Class<?>) type;
        if (expected == int.class || expected == Integer.class) {
            return token.equals(ALWAYS) ? Command.ALWAYS : Integer.parseInt(token);
        } else if (expected == long.class) {
            return Long.parseLong(token);
        } else if (expected == boolean.class) {
            return named(token, Stream.of(true, false));
        } else if (expected == String.class) {
            return token.substring(1, token.length() - 1);
        }
        return expected.isEnum() ? named(token, Stream.of(expected.getEnumConstants())) : readRecord(token, expected);
    }

    private static Object named(String token, Stream<?> values) {
        return values.filter(each -> each.toString().equals(token))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(token + " is not a possible value here"));
    }

    private List<Object> readList(Type element) {
        var list = new ArrayList<>();
        expect("[");
        while (!"]".equals(tokens.peek())) {
            list.add(read(element));
        }
        expect("]");
        return List.copyOf(list);
    }

    private Object readRecord(String name, Class<?> expected) {
        var type = records(expected)
                .filter(each -> each.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is not a " + expected.getSimpleName()));
        var components = List.of(type.getRecordComponents());
        expect("(");
        var arguments =
                components.stream().map(each -> read(each.getGenericType())).toArray();
        expect(")");
        try {
            return type.getConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("can't create " + name, e);
        }
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses()).flatMap(Notation::records);
    }

    private void expect(String token) {
        var found = tokens.poll();
        if (!token.equals(found)) {
            throw new IllegalArgumentException("expected " + token + ", but found " + found);
        }
    }
}
