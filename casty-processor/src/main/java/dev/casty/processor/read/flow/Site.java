package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.regex.Pattern;

/** Stands for the objects that come from one place in the source. Sites are compared by identity. */
public final class Site {
    private static final Pattern JDK_COLLECTION = Pattern.compile("(Linked|Concurrent|Identity)?Hash(Map|Set)"
            + "|(Tree|Enum|ConcurrentSkipList)(Map|Set)|(CopyOnWrite)?ArrayList|LinkedList|ArrayDeque|PriorityQueue");

    /** The actor itself. */
    public static final Site ACTOR = unknown();

    private enum Kind {
        UNKNOWN,
        PARTS,
        OBJECT,
        COLLECTION
    }

    private final Kind kind;
    private final String className;
    private final Tokens code;
    private final Tokens classBody;

    private Site(Kind kind, String className, Tokens code, Tokens classBody) {
        this.kind = kind;
        this.className = className;
        this.code = code;
        this.classBody = classBody;
    }

    static boolean isJdkCollection(String simpleName) {
        return JDK_COLLECTION.matcher(simpleName).matches();
    }

    /** Returns a site for an object that exists before the code runs, such as an argument. */
    static Site unknown() {
        return resultOf(Tokens.NONE);
    }

    /** Returns a site for all objects that are inside a field's value before the code runs. */
    static Site partsOf(String field) {
        return new Site(Kind.PARTS, "", new Tokens(List.of(field)), Tokens.NONE);
    }

    /** Returns a site for the result of an expression that is not understood. */
    static Site resultOf(Tokens expression) {
        return new Site(Kind.UNKNOWN, "", expression, Tokens.NONE);
    }

    /** Returns a site that creates an array or a JDK collection, or an anonymous subclass if there is a class body. */
    static Site creating(String collectionClass, Tokens arguments, Tokens classBody) {
        return new Site(Kind.COLLECTION, collectionClass, arguments, classBody);
    }

    /** Returns a site that creates any other object. The name is empty for an anonymous class. */
    static Site instantiating(String className) {
        return new Site(Kind.OBJECT, className, Tokens.NONE, Tokens.NONE);
    }

    /** Whether the site is known to create a new array or JDK collection. */
    public boolean isCreation() {
        return kind == Kind.COLLECTION;
    }

    /** Whether the site stands for many objects, so that two variables with this site may refer to different ones. */
    public boolean isParts() {
        return kind == Kind.PARTS;
    }

    public boolean isPartsOf(String field) {
        return isParts() && code.is(0, field);
    }

    boolean createsMap() {
        return isCreation() && className.endsWith("Map");
    }

    /** Returns the simple name of the class that the site instantiates; empty if it is not known. */
    public String className() {
        return className;
    }

    /** Returns the arguments of a creation, or else the expression, if there is one. */
    public Tokens code() {
        return code;
    }

    /** Whether the site creates an anonymous subclass of a collection that has methods of its own. */
    public boolean overridesMethods() {
        return classBody.size() > 0 && !classBody.is(0, "{");
    }

    /** Returns whether a collection's comparator or overridden methods mention a name. */
    public boolean mentions(String name) {
        return isCreation() && (code.list().contains(name) || classBody.list().contains(name));
    }
}
