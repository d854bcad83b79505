package dev.casty.processor.read.source;

import java.util.ArrayList;
import java.util.List;

/**
 * The source of one declaration in a class or file.
 *
 * @param name the name of the method, constructor or type; empty for a field or an initializer
 */
public record SourceMember(Kind kind, String name, Tokens tokens) {
    public enum Kind {
        /** A method or a constructor. */
        METHOD,
        TYPE,
        /** A field or an initializer. */
        OTHER
    }

    /** Returns the members of a class in a file. {@code simpleNames} starts with the top-level class. */
    public static List<SourceMember> ofClass(Tokens file, List<String> simpleNames) {
        var members = split(file);
        for (var name : simpleNames) {
            members = members.stream()
                    .filter(each -> each.kind == Kind.TYPE && each.name.equals(name))
                    .flatMap(each -> each.members().stream())
                    .toList();
        }
        return members;
    }

    /** Returns the members of this type. */
    public List<SourceMember> members() {
        int open = tokens.find("{");
        return open < tokens.size() ? split(tokens.slice(open + 1, tokens.size() - 1)) : List.of();
    }

    /** Returns whether this is a method, or a constructor with a parameter list. */
    public boolean isMethod() {
        return kind == Kind.METHOD;
    }

    /** Returns whether a keyword, such as {@code static}, occurs before the body or the initializer. */
    public boolean hasKeyword(String keyword) {
        return tokens.find(keyword) < tokens.find("{", "=");
    }

    /** Returns the names of this method's parameters, or of this record's components. */
    public List<String> parameters() {
        var code = tokens.simplified();
        return code.inside(code.find("(")).splitAtCommas().stream()
                .map(each -> each.at(each.size() - 1))
                .toList();
    }

    /** Returns the {@linkplain Tokens#simplified simplified} statements of this method; none if it is abstract. */
    public Tokens body() {
        var code = tokens.simplified();
        int open = code.find("{");
        return open < code.size() ? code.inside(open) : Tokens.NONE;
    }

    /** Returns whether this is the constructor with these parameter names. A compact constructor always is. */
    public boolean isConstructorOf(String type, List<String> parameterNames) {
        return kind == Kind.METHOD
                ? name.equals(type) && parameters().equals(parameterNames)
                : isCompactConstructorOf(type);
    }

    public boolean isCompactConstructorOf(String record) {
        return kind == Kind.OTHER && tokens.is(tokens.find("{") - 1, record);
    }

    /** An annotation as it is written in the source. */
    public record Annotation(String simpleName, boolean hasArguments) {}

    /** Returns the annotations of this method itself, without those in its parameters and its body. */
    public List<Annotation> annotations() {
        var found = new ArrayList<Annotation>();
        for (int i = 0; i < tokens.size() && !tokens.is(i, "(", "{"); i = next(tokens, i)) {
            if (tokens.is(i, "@")) {
                var annotation = tokens.slice(i, next(tokens, i));
                int open = annotation.find("(");
                found.add(new Annotation(annotation.at(open - 1), open + 2 < annotation.size()));
            }
        }
        return found;
    }

    public boolean hasAnnotation(String simpleName) {
        return tokens.indexesOf(simpleName)
                .anyMatch(each -> tokens.is(each - 1, "@") || tokens.is(each - 2, "annotation"));
    }

    /** Returns whether this member calls a method of its own object, or refers to it with {@code this::}. */
    public boolean calls(String method) {
        return tokens.indexesOf(method)
                .anyMatch(each ->
                        tokens.is(each - 1, ".", "::") ? tokens.is(each - 2, "this") : tokens.is(each + 1, "("));
    }

    /** Returns whether this member mentions the field, or passes {@code this} to code that might use it. */
    public boolean mayUse(String field) {
        return tokens.list().contains(field) || tokens.indexesOf("this").anyMatch(at -> tokens.is(at + 1, ")", ","));
    }

    private static List<SourceMember> split(Tokens body) {
        var members = new ArrayList<SourceMember>();
        for (int start = 0, index = 0; index < body.size(); ) {
            boolean isLast = body.is(index, ";", "{");
            index = body.after(index);
            if (isLast) {
                members.add(of(body.slice(start, index)));
                start = index;
            }
        }
        return members;
    }

    private static SourceMember of(Tokens tokens) {
        for (int i = 0; i < tokens.size() && !tokens.is(i, "=", "{"); i = next(tokens, i)) {
            if (tokens.is(i, "class", "interface", "enum", "record") && tokens.isWord(i + 1)) {
                return new SourceMember(Kind.TYPE, tokens.at(i + 1), tokens);
            }
            if (tokens.is(i, "(")) {
                return new SourceMember(Kind.METHOD, tokens.at(i - 1), tokens);
            }
        }
        return new SourceMember(Kind.OTHER, "", tokens);
    }

    /** Advances by one token, or by a whole annotation. */
    private static int next(Tokens tokens, int index) {
        return tokens.is(index, "@") && !tokens.is(index + 1, "interface") ? tokens.afterAnnotation(index) : index + 1;
    }
}
