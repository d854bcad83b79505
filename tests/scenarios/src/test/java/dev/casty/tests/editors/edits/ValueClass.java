package dev.casty.tests.editors.edits;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A record or an enum that messages and fields contain. */
class ValueClass extends Declared {
    /** The components of a record, or the constants of an enum. */
    final List<Component> components = new ArrayList<>();

    final List<String> methods = new ArrayList<>();
    final boolean isEnum;

    /** A component that makes the record unserializable or unresolved, or an empty string. */
    String mistake = "";

    /**
     * @param type a value, an actor that stands for its ref, a message that stands for its recipient, or null for a string
     * @param annotation source code, or an empty string
     */
    record Component(String name, @Nullable Declared type, boolean isList, String annotation) {
        Component with(String otherName, String otherAnnotation) {
            return new Component(otherName, type, isList, otherAnnotation);
        }

        boolean exists() {
            return type == null || type.exists();
        }

        String in(SourceText file) {
            var element = switch (type) {
                case null -> "String";
                case ActorClass actor -> actor.refIn(file);
                case MessageClass message -> "dev.casty.Recipient<" + message.in(file) + ">";
                default -> type.in(file);
            };
            return annotation + (isList ? "java.util.List<" + element + ">" : element) + " " + name;
        }
    }

    ValueClass(String name, Place place, boolean isEnum) {
        super(name, place);
        this.isEnum = isEnum;
    }

    /** Returns the declarations of the components. */
    Stream<String> parameters(SourceText file) {
        return Stream.concat(
                components.stream().filter(Component::exists).map(each -> each.in(file)),
                Stream.of(mistake).filter(each -> !each.isEmpty()));
    }

    String supertypes(SourceText file) {
        return "";
    }

    @Override
    String source(SourceText file) {
        var members = methods.stream().map(each -> "int " + each + "() { return 1; }");
        if (isEnum) {
            var constants = components.stream()
                    .map(each -> "@StableName(\"old-%1$s\") %1$s, ".formatted(each.name()))
                    .collect(joining("", "", "NONE;"));
            return SourceText.block("public enum " + name, Stream.concat(Stream.of(constants), members));
        }
        var header = parameters(file).collect(joining(", ", "public record " + name + "(", ")"));
        return SourceText.block(header + supertypes(file), members);
    }
}
