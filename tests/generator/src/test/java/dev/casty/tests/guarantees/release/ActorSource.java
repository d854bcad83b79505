package dev.casty.tests.guarantees.release;

import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An actor in the sources of a release.
 *
 * @param file the name of the class in the first release
 * @param messages the records that the actor declares and handles, except for events
 */
record ActorSource(String file, String className, List<Message> messages) {
    /** Matches the start of a handler: its further annotations, return type, name, message and further parameters. */
    static final String HANDLER = "@On\\s+((?:@Retry\\([^)]*\\)\\s+)?)(\\S+) (\\w+)\\((\\w+) \\w+([^)]*)\\) \\{";

    /** Matches a record without a body and interfaces: its stable name if it has one, its name and its components. */
    static String declaration(String name) {
        return "(?:@StableName\\(value = \"([^\"]+)\"\\)\\s*)?record (" + name + ")\\(([^)]*)\\) \\{\\}";
    }

    record Message(String name, String storedName, String components) {}

    static ActorSource read(Sources sources, String file) {
        var className = sources.find(file, "(?m)^final class (\\w+)").getFirst().group(1);
        var handled =
                sources.find(file, HANDLER).stream().map(each -> each.group(4)).collect(Collectors.joining("|"));
        var messages = sources.find(file, declaration(handled)).stream()
                .map(each -> message(className, each))
                .toList();
        return new ActorSource(file, className, messages);
    }

    private static Message message(String className, MatchResult declaration) {
        var name = declaration.group(2);
        var storedName = Objects.requireNonNullElse(declaration.group(1), storedName(className, name));
        return new Message(name, storedName, declaration.group(3));
    }

    /** Returns the name that a nested record or an operation has without {@code @StableName}. */
    static String storedName(String actor, String message) {
        return ReleaseLoader.PACKAGE + "." + actor + "$" + message;
    }

    /** Returns the names in a list of parameters, separated by commas. */
    static String names(String parameters) {
        return Stream.of(parameters.split(",", -1))
                .map(each -> each.substring(each.lastIndexOf(' ') + 1))
                .collect(Collectors.joining(", "));
    }
}
