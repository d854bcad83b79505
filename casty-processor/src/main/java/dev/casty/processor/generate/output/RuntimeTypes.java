package dev.casty.processor.generate.output;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;

/** The names of the Casty and JDK classes that generated code refers to. */
public final class RuntimeTypes {
    /** The version of the code that this processor generates, which the runtime compares with {@code GeneratedCode.VERSION}. */
    public static final int CODE_VERSION = 1;

    public static final ClassName ACTOR_REF = api("ActorRef");
    public static final ClassName ACTOR_SPEC = api("ActorSpec");
    public static final ClassName BEHAVIOR = api("Behavior");
    public static final ClassName CANCELLABLE = api("Cancellable");
    public static final ClassName DIRECTIVE = api("Directive");
    public static final ClassName MESSAGE_HAS_NO_CODEC = api("MessageHasNoCodecException");
    public static final ClassName RECIPIENT = api("Recipient");
    static final ClassName REPLY_TO = api("ReplyTo");
    public static final ClassName REQUIREMENT = api("Requirement");
    public static final ClassName SUPERVISION = api("Supervision");

    public static final ClassName CHILD_STRATEGY = ClassName.get("dev.casty.annotation", "MultiChildStrategy");

    public static final ClassName CODEC = codec("Codec");
    public static final ClassName CODEC_EXCEPTION = codec("CodecException");
    public static final ClassName CODECS = codec("Codecs");
    public static final ClassName KEY = codec("Key");
    public static final ClassName PACKER = codec("Packer");
    public static final ClassName UNPACKER = codec("Unpacker");

    public static final ClassName ACTOR_CELL = spi("ActorCell");
    public static final ClassName ACTOR_FACTORY = spi("ActorFactory");
    public static final ClassName ACTOR_TYPE = spi("ActorType");
    public static final ClassName ARGUMENTS = spi("Arguments");
    public static final ClassName DETECTION = spi("Detection");
    public static final ClassName EXCEPTION_CODEC = spi("ExceptionCodec");
    public static final ClassName GENERATED = spi("Generated");
    public static final ClassName GENERATED_CONTEXT = spi("GeneratedContext");
    public static final ClassName GENERATED_REF = spi("GeneratedRef");
    public static final ClassName GENERATED_UNION = spi("GeneratedUnion");
    public static final ClassName GENERIC_TYPE = spi("GenericType");
    public static final ClassName HANDLERS = spi("Handlers");
    public static final ClassName MESSAGE_CODECS = spi("MessageCodecs");
    public static final ClassName MESSAGE_SET = spi("MessageSet");
    public static final ClassName MODULE_ACCESS = spi("ModuleAccess");
    public static final ClassName OUTCOME = spi("Outcome");
    public static final ClassName PROTOCOL = spi("Protocol");
    public static final ClassName PROVIDED_FACTORY = spi("ProvidedFactory");
    public static final ClassName QUERYABLE_FIELDS = spi("QueryableFields");
    public static final ClassName RECORDER = spi("Recorder");
    public static final ClassName REF_CODECS = spi("RefCodecs");
    public static final ClassName RESTORED = spi("Restored");
    public static final ClassName RETRY_SETTINGS = spi("RetrySettings");
    public static final ClassName STATE_TYPE = spi("StateType");
    public static final ClassName TARGET = spi("Target");

    public static final ClassName ARRAY_LIST = ClassName.get("java.util", "ArrayList");
    public static final ClassName COMPLETABLE_FUTURE = ClassName.get("java.util.concurrent", "CompletableFuture");
    public static final ClassName DURATION = ClassName.get("java.time", "Duration");
    public static final ClassName INSTANT = ClassName.get("java.time", "Instant");
    public static final ClassName LIST = ClassName.get("java.util", "List");
    public static final ClassName OBJECTS = ClassName.get("java.util", "Objects");
    public static final ClassName THROWABLE = ClassName.get("java.lang", "Throwable");
    public static final ClassName UNARY_OPERATOR = ClassName.get("java.util.function", "UnaryOperator");

    /** {@code GeneratedContext<?>}. */
    public static final TypeName ANY_CONTEXT = ParameterizedTypeName.get(GENERATED_CONTEXT, any());

    private RuntimeTypes() {}

    public static WildcardTypeName any() {
        return WildcardTypeName.subtypeOf(Object.class);
    }

    private static ClassName api(String simpleName) {
        return ClassName.get("dev.casty", simpleName);
    }

    private static ClassName codec(String simpleName) {
        return ClassName.get("dev.casty.codec", simpleName);
    }

    private static ClassName spi(String simpleName) {
        return ClassName.get("dev.casty.spi", simpleName);
    }
}
