package dev.casty.cluster;

import java.util.Map;

/**
 * A substitute for an exception that can't be serialized, used as the cause of a failed ask. It carries the class name
 * and the {@code toString()} result of the original exception. Callers of a clustered actor get the substitute on every
 * node, including the actor's own. Only on the actor's node does it also have the original stack trace.
 *
 * <p>Common JDK exceptions and Casty's own are serializable, and keep their class. So are the application's exceptions,
 * if the annotation processor finds them and can reconstruct them. It finds them in the {@code throws} clauses of the
 * actor's methods and in {@code throw new} statements in the actor's source file and the files that it refers to, and
 * can reconstruct an exception if a constructor takes all its fields. {@code @EncodedBy} names a codec for any other
 * exception.
 *
 * @since 0.1.0
 */
public final class RemoteFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String className;

    @SuppressWarnings("serial") // the result of Map.copyOf is serializable
    private final Map<String, String> attributes;

    /**
     * Creates a substitute for an exception.
     *
     * @param className the fully qualified name of the original exception's class
     * @param text the original exception's {@code toString()} result, which becomes the detail message
     */
    public RemoteFailure(String className, String text) {
        this(className, text, Map.of());
    }

    /** Creates a substitute that also has {@link #attributes}. */
    public RemoteFailure(String className, String text, Map<String, String> attributes) {
        super(text, null, false, true);
        this.attributes = Map.copyOf(attributes);
        this.className = className;
    }

    /** Does nothing, because the stack trace would show only Casty's internals. */
    @Override
    public Throwable fillInStackTrace() {
        return this;
    }

    /** Returns the fully qualified name of the original exception's class. */
    public String className() {
        return className;
    }

    /** Returns the attributes that {@link FailureDescriber}s extracted from the original exception, if any. */
    public Map<String, String> attributes() {
        return attributes;
    }
}
