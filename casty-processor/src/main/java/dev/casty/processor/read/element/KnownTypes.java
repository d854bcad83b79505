package dev.casty.processor.read.element;

import com.palantir.javapoet.ClassName;

/**
 * The names of the classes that readers look for. They are names rather than class literals because the processor
 * doesn't depend on the runtime.
 */
public final class KnownTypes {
    public static final ClassName ACTOR = annotation("Actor");
    public static final ClassName UNION = annotation("Union");
    static final ClassName PREFIX = annotation("Prefix");
    public static final ClassName ON = annotation("On");
    public static final ClassName RETRY = annotation("Retry");
    public static final ClassName ON_RESULT = annotation("OnResult");
    public static final ClassName REQUEST_RETENTION = annotation("RequestRetention");
    public static final ClassName SUPERVISED = annotation("Supervised");
    public static final ClassName DURABLE = annotation("Durable");
    public static final ClassName STABLE_NAME = annotation("StableName");
    static final ClassName SUBTYPE_NAME = annotation("SubtypeName");
    public static final ClassName ENCODED_BY = annotation("EncodedBy");
    public static final ClassName PROVIDED = annotation("Provided");
    public static final ClassName SENSITIVE = annotation("Sensitive");
    public static final ClassName REQUIRED = annotation("Required");
    public static final ClassName DROPPED = annotation("Dropped");
    public static final ClassName STATE_VERSION = annotation("StateVersion");
    public static final ClassName QUERYABLE = annotation("Queryable");
    public static final ClassName SAVE_STATE = annotation("SaveState");
    public static final ClassName LOAD_STATE = annotation("LoadState");

    public static final ClassName ACTOR_CONTEXT = ClassName.get("dev.casty", "ActorContext");
    public static final ClassName ACTOR_REF = ClassName.get("dev.casty", "ActorRef");
    static final ClassName BEHAVIOR = ClassName.get("dev.casty", "Behavior");
    public static final ClassName RECIPIENT = ClassName.get("dev.casty", "Recipient");
    public static final ClassName REPLY_TO = ClassName.get("dev.casty", "ReplyTo");
    public static final ClassName REQUEST = ClassName.get("dev.casty", "Request");
    public static final ClassName RESULT = ClassName.get("dev.casty", "Result");
    public static final ClassName UNION_REF = ClassName.get("dev.casty", "UnionRef");

    public static final ClassName CODEC = ClassName.get("dev.casty.codec", "Codec");

    static final ClassName GENERATED = ClassName.get("dev.casty.spi", "Generated");
    public static final ClassName GENERATED_CONTEXT = ClassName.get("dev.casty.spi", "GeneratedContext");
    public static final ClassName GENERATED_REF = ClassName.get("dev.casty.spi", "GeneratedRef");
    public static final ClassName GENERATED_UNION = ClassName.get("dev.casty.spi", "GeneratedUnion");

    static final ClassName OPERATION = ClassName.get("dev.casty.spi", "Operation");
    public static final ClassName COMPLETION_STAGE = ClassName.get("java.util.concurrent", "CompletionStage");
    public static final ClassName SAFE_VARARGS = ClassName.get("java.lang", "SafeVarargs");
    public static final ClassName THROWABLE = ClassName.get("java.lang", "Throwable");
    public static final ClassName VOID = ClassName.get("java.lang", "Void");

    private KnownTypes() {}

    public static ClassName annotation(String simpleName) {
        return ClassName.get("dev.casty.annotation", simpleName);
    }
}
