package dev.casty.processor.read.flow;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The effect of a call on its receiver and arguments, inferred from the method name. The first match applies. */
enum Call {
    /** Returns a live view of the receiver. */
    VIEW(
            "(navigable|descending|sequenced)?([kK]eySet|[vV]alues|[eE]ntrySet)|(sub|head|tail|descending)(List|Map|Set)|reversed"),
    /** Returns its argument, or a live view of it. */
    WRAP("(unmodifiable|synchronized|checked|requireNonNull|new\\w*SetFromMap|asLifoQueue)\\w*"),
    /** Returns a new container of its arguments. */
    CONTAIN("of|ofNullable|ofEntries|entry|asList|singleton\\w*"),
    COPY("copyOf\\w*|clone"),
    /** Returns a stream, an iterator, an {@code Optional} or a new collection with some of the receiver's elements. */
    SELECT("(parallelS|s)tream|(listI|descendingI|i)terator|filter|sorted|distinct|limit|skip|(take|drop)While"
            + "|find(First|Any)|min|max|to(List|Array)"),
    /** Returns a stream or an {@code Optional} of what its function returns for each element. */
    MAP("map"),
    /** Like {@link #MAP}, but the function returns several elements. */
    FLAT_MAP("flatMap"),
    /** Passes each element to its function. */
    VISIT("forEach\\w*|ifPresent\\w*"),
    /** Returns the collection that a collector or a supplier among its arguments creates. */
    COLLECT("collect|toCollection|toMap"),
    /** Like {@link #COLLECT}, but the arguments may create both a map and its values. */
    GROUP("groupingBy"),
    ADD_ALL("addAll|putAll"),
    /** Adds an argument to the receiver, and returns an element. */
    COMPUTE("compute(IfAbsent|IfPresent)?|merge"),
    ADD("(add|offer|put)(First|Last|IfAbsent)?|push|set"),
    /** Returns an element, which stays in the receiver. */
    GET("(get|peek)(First|Last|OrDefault)?|next|orElse\\w*|(first|last|floor|ceiling|lower|higher)(Entry)?"),
    /** Returns the value of a map entry, which stands for that value, or of another holder. */
    GET_VALUE("getValue"),
    /** Takes elements out of the receiver. */
    REMOVE("(remove|retain|poll)([A-Z]\\w*)?|pop|clear"),
    /** Keeps no argument, and returns nothing that is part of the receiver. */
    READ("contains\\w*|(is|has)[A-Z]\\w*|to(String|Set)|size|length|equals|indexOf|sort|fill"
            + "|comparator|join|format(ted)?|valueOf|print(ln|f)?|trace|debug|info|warn|error"),
    /** May keep its arguments, and may return anything that the receiver has kept. */
    OTHER(".*");

    private final Pattern names;

    Call(String names) {
        this.names = Pattern.compile(names);
    }

    static Call of(String method) {
        return Arrays.stream(values())
                .filter(each -> each.names.matcher(method).matches())
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns whether a function among the arguments gets the receiver's elements. */
    boolean passesElements() {
        return this == MAP || this == FLAT_MAP || this == VISIT;
    }

    /** Returns whether the call may keep a function that it is given. */
    boolean mayKeepCallback() {
        return this != READ && this != SELECT && !passesElements();
    }

    /** Returns the arguments that matter. A key or an index is not modified in place, so sharing it is harmless. */
    Reach passed(List<Reach> arguments) {
        return Reach.any(
                arguments.subList((this == ADD || this == COMPUTE) && arguments.size() > 1 ? 1 : 0, arguments.size()));
    }

    /** Returns what becomes reachable from the receiver. */
    Reach gain(Reach arguments) {
        return switch (this) {
            case ADD, COMPUTE -> arguments.asElement();
            case ADD_ALL -> arguments.copied();
            case OTHER -> arguments.asKept();
            default -> Reach.NOTHING;
        };
    }

    Reach result(Reach receiver, Reach arguments) {
        return switch (this) {
            case VIEW -> receiver;
            case WRAP -> arguments;
            case CONTAIN -> arguments.asElement();
            case COPY -> receiver.or(arguments).copied();
            case SELECT -> receiver.onlyElements();
            case MAP -> arguments.asElement().onlyElements();
            case FLAT_MAP -> arguments.onlyElements();
            case COLLECT -> arguments.created();
            case GROUP ->
                arguments
                        .select(Site::createsMap)
                        .or(arguments
                                .select(each -> each.isCreation() && !each.createsMap())
                                .asElement());
            case COMPUTE -> receiver.or(gain(arguments)).element();
            case GET -> receiver.element();
            case GET_VALUE -> receiver.element().or(receiver.asElement().select(Site::isParts));
            case OTHER -> receiver.exposed().or(arguments.asKept());
            case ADD, ADD_ALL, REMOVE, READ, VISIT -> Reach.NOTHING;
        };
    }
}
