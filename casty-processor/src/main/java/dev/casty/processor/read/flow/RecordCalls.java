package dev.casty.processor.read.flow;

import dev.casty.processor.read.flow.Routines.Routine;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates calls of the methods of known records. Otherwise every result might be a part of the receiver, and a deep
 * copy would look like sharing. The source has no types, so a method is matched by its name.
 */
record RecordCalls(Interpreter interpreter, Routines routines) {
    private static final String CONTAINER = "\\w*(List|Set|Map|Deque|Queue|Collection)|\\[";

    /** Returns empty if no record has such a method. */
    Optional<Reach> result(Reach receiver, String method, List<Reach> arguments) {
        return routines.records().stream()
                .filter(each -> each.tokens().list().contains(method))
                .flatMap(each -> results(each, receiver, method, arguments))
                .reduce(Reach::or);
    }

    private Stream<Reach> results(SourceMember record, Reach receiver, String method, List<Reach> arguments) {
        var components = record.parameters();
        if (arguments.isEmpty() && components.contains(method)) {
            return Stream.of(component(record, method, receiver));
        }
        return record.members().stream()
                .filter(each -> each.isMethod() && each.name().equals(method))
                .filter(each -> each.parameters().size() == arguments.size())
                .map(each -> {
                    // The components are passed first, so that a parameter hides one with the same name.
                    var names = new ArrayList<>(components);
                    names.addAll(each.parameters());
                    var values = Stream.concat(
                                    components.stream().map(name -> component(record, name, receiver)),
                                    arguments.stream())
                            .toList();
                    var routine = new Routine(method, names, each.body());
                    return each.body().list().contains("this")
                            ? interpreter.invoke(routine, values).or(receiver)
                            : interpreter.invoke(routine, values);
                });
    }

    /** A string leads to nothing that can be modified, and a list of strings to nothing but itself. */
    private Reach component(SourceMember record, String name, Reach receiver) {
        var type = typeOf(record, name).list();
        long containers = type.stream().filter(each -> each.matches(CONTAINER)).count();
        boolean mayBeAnything =
                type.contains("Object") || typeParameters(record).stream().anyMatch(type::contains);
        if (containers > 1 || mayBeAnything || type.stream().anyMatch(routines::isKnown)) {
            return receiver.exposed();
        }
        return containers == 0 ? Reach.NOTHING : receiver.exposed().withoutContents();
    }

    private static List<String> typeParameters(SourceMember record) {
        var code = record.tokens().from(record.tokens().find("record"));
        return IntStream.range(2, code.find("("))
                .filter(at -> code.isWord(at) && code.is(at - 1, "<", ","))
                .mapToObj(code::at)
                .toList();
    }

    private static Tokens typeOf(SourceMember record, String component) {
        var code = record.tokens().from(record.tokens().find("record"));
        var header = code.inside(code.find("("));
        var names = record.parameters();
        int number = names.indexOf(component);
        int start = number == 0 ? 0 : header.list().lastIndexOf(names.get(number - 1)) + 1;
        return header.slice(start, header.list().lastIndexOf(component));
    }
}
