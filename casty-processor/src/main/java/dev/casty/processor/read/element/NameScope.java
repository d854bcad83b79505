package dev.casty.processor.read.element;

import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Resolves the names in the methods of a class. It knows no local variables, so it takes one for a field of that name. */
public final class NameScope {
    /**
     * A class, field or method.
     *
     * @param end the index after the last token of its name
     */
    public record Resolved(Element element, int end) {}

    private final Elements elements;
    private final String context;
    private final Map<String, Element> members = new HashMap<>();

    /** Imports such as {@code shop.Cart} and {@code shop.*}, in the order of their precedence. */
    private final List<String> imports = new ArrayList<>();

    public NameScope(Compilation compilation, TypeElement type) {
        elements = compilation.elements();
        context = GeneratedNames.name(type, GeneratedNames.Role.CONTEXT).simpleName();
        for (Element around = type; around instanceof TypeElement each; around = around.getEnclosingElement()) {
            membersOf(each).forEach(this::add);
        }
        var files = compilation.names().sourceFiles();
        for (var each : TypeHierarchy.of(type).classes()) {
            addStaticImports(files.tokensOf(each));
            imports.addAll(files.importsOf(each));
            imports.add(elements.getPackageOf(each).getQualifiedName() + ".*");
        }
        imports.add("java.lang.*");
        imports.sort((left, right) -> Boolean.compare(left.endsWith("*"), right.endsWith("*")));
    }

    private void addStaticImports(Tokens file) {
        file.indexesOf("import").filter(at -> file.is(at + 1, "static")).forEach(at -> {
            var name = file.slice(at + 2, at + file.from(at).find(";"));
            var holder = String.join("", name.slice(0, name.size() - 2).list());
            Stream.ofNullable(elements.getTypeElement(holder))
                    .flatMap(NameScope::membersOf)
                    .filter(each -> each.getModifiers().contains(Modifier.STATIC))
                    .filter(each ->
                            name.is(name.size() - 1, "*", each.getSimpleName().toString()))
                    .forEach(this::add);
        });
    }

    private void add(Element member) {
        members.putIfAbsent(key(member), member);
    }

    /** A method may have the name of a field. */
    private static String key(Element member) {
        return member.getSimpleName() + (member.getKind() == ElementKind.METHOD ? "(" : "");
    }

    private static String key(Tokens code, int at) {
        return code.at(at) + ((code.is(at + 1, "(") && !code.is(at - 1, "new")) || code.is(at - 1, "::") ? "(" : "");
    }

    private static Stream<Element> membersOf(TypeElement type) {
        return TypeHierarchy.of(type).classes().stream().flatMap(each -> each.getEnclosedElements().stream());
    }

    /** Returns whether a type, as written in the source or printed by the compiler, is the context of the class. */
    public boolean isContext(String type) {
        var simpleName = type.replaceFirst("<.*", "").replaceFirst(".*[. ]", "");
        return simpleName.equals(context) || simpleName.equals(KnownTypes.ACTOR_CONTEXT.simpleName());
    }

    /** Resolves the name that starts at an index, up to its first part that is not a package or a class. */
    public Optional<Resolved> resolve(Tokens code, int start) {
        return Optional.ofNullable(members.get(key(code, start)))
                .or(() -> imported(code.at(start)))
                .map(each -> new Resolved(each, start + 1))
                .or(() -> qualified(code, start))
                .map(each -> select(code, each));
    }

    private Optional<TypeElement> imported(String name) {
        return imports.stream()
                .filter(_ -> Character.isUpperCase(name.charAt(0)))
                .map(each -> each.replace("*", name).replaceFirst("^\\.", ""))
                .filter(each -> each.equals(name) || each.endsWith("." + name))
                .flatMap(each -> Stream.ofNullable(elements.getTypeElement(each)))
                .findFirst();
    }

    private Optional<Resolved> qualified(Tokens code, int start) {
        int last = start;
        while (Character.isLowerCase(code.at(last).charAt(0)) && code.is(last + 1, ".") && code.isWord(last + 2)) {
            last += 2;
        }
        int end = last + 1;
        return Optional.of(String.join("", code.slice(start, end).list()))
                .filter(name -> end > start + 1
                        && Character.isUpperCase(code.at(end - 1).charAt(0)))
                .map(elements::getTypeElement)
                .map(each -> new Resolved(each, end));
    }

    private static Resolved select(Tokens code, Resolved outer) {
        if (!(outer.element() instanceof TypeElement type) || !code.is(outer.end(), ".", "::")) {
            return outer;
        }
        int at = outer.end() + 1;
        return membersOf(type)
                .filter(each -> key(each).equals(each instanceof TypeElement ? code.at(at) : key(code, at)))
                .findFirst()
                .map(each -> select(code, new Resolved(each, at + 1)))
                .orElse(outer);
    }
}
