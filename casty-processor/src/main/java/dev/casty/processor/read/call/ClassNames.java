package dev.casty.processor.read.call;

import dev.casty.processor.read.call.SourceType.ArrayOf;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.element.NameScope;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Resolves the names in the code of one class that are not local variables. */
final class ClassNames {
    private final SourceTypes types;
    private final TypeElement owner;
    private final NameScope scope;

    ClassNames(SourceTypes types, TypeElement owner) {
        this.types = types;
        this.owner = owner;
        scope = new NameScope(types.compilation(), owner);
    }

    /** Returns the type of {@code this}. */
    Declared self() {
        return new Declared(owner, List.of());
    }

    /** Returns the type of a field of the class or of an enclosing one, or of one that is imported. */
    Optional<SourceType> field(String name) {
        return resolve(List.of(name)).filter(each -> each.getKind().isField()).map(field -> {
            var inherited = new MemberTypes(types).field(self(), name);
            return inherited == Other.UNKNOWN ? new MemberTypes(types).field(holderOf(field), name) : inherited;
        });
    }

    /** Returns the class whose method a call without a receiver invokes. */
    Optional<Declared> holderOfMethod(String name) {
        return resolve(List.of(name, "(")).map(this::holderOf);
    }

    private Declared holderOf(Element member) {
        return member.getEnclosingElement() instanceof TypeElement holder ? new Declared(holder, List.of()) : self();
    }

    private Optional<Element> resolve(List<String> name) {
        return scope.resolve(new Tokens(name), 0).map(NameScope.Resolved::element);
    }

    /** Returns the class with a simple or qualified name. */
    SourceType named(Tokens name, List<SourceType> arguments) {
        var text = String.join("", name.list());
        // The scope would take a package for a field of the same name.
        return scope.resolve(name, 0)
                .filter(each -> each.end() == name.size())
                .map(each -> each.element() instanceof TypeElement type ? type : null)
                .or(() -> name.size() > 1 ? types.compilation().find(text) : Optional.empty())
                .map(each -> types.ofClass(each, arguments))
                .orElseGet(() -> types.unresolved(text, owner));
    }

    /** Returns the type that is written at the start of some tokens. */
    SourceType written(Tokens code) {
        if (code.is(0, "?")) {
            return code.size() > 2 ? written(code.from(2)) : Other.UNKNOWN;
        } else if (!code.isWord(0)) {
            return Other.UNKNOWN;
        }
        int end = 1;
        while (code.is(end, ".") && code.isWord(end + 1)) {
            end += 2;
        }
        var name = code.slice(0, end);
        var arguments = new ArrayList<SourceType>();
        if (code.is(end, "<")) {
            end = readArguments(code, end, arguments);
        }
        var type = SourceVersion.isKeyword(code.at(0)) ? Other.PLAIN : named(name, List.copyOf(arguments));
        for (; code.is(end, "["); end = code.after(end)) {
            type = new ArrayOf(type);
        }
        return code.is(end, ".") && code.is(end + 1, ".") ? new ArrayOf(type) : type;
    }

    /** Returns the index after the type arguments. */
    private int readArguments(Tokens code, int open, List<SourceType> arguments) {
        int depth = 0;
        for (int at = open, start = open + 1; at < code.size(); at++) {
            if (depth == 1 && code.is(at, ",", ">")) {
                arguments.add(written(code.slice(start, at)));
                start = at + 1;
            }
            depth += code.is(at, "<") ? 1 : code.is(at, ">") ? -1 : 0;
            if (depth == 0) {
                return at + 1;
            }
        }
        return code.size();
    }
}
