package dev.casty.processor.report;

/**
 * The catalog of diagnostic codes, each with a page under {@code docs/errors}. 01xx covers handlers, 02xx state and
 * serialization, 03xx unions, 04xx actor and behavior classes, 05xx other declarations, and 07xx the features
 * of durable services. 06xx covers method bodies, most of which {@code casty-lint} checks. Codes are never reused.
 */
public enum Code {
    UNHANDLED_MESSAGE("0101", "A message has no handler"),
    PRIVATE_HANDLER("0102", "A handler is private"),
    TWO_HANDLERS("0103", "A message has two handlers"),
    NOT_IN_PROTOCOL("0104", "A handler's message is not in the protocol"),
    REPLY_DIFFERS_FROM_REQUEST("0105", "A reply type doesn't match the message's Request"),
    REPLY_TYPES_DIFFER("0106", "Behaviors have different reply types for one message"),
    NOT_A_MESSAGE("0107", "A type is not a valid message"),
    AMBIGUOUS_HANDLERS("0108", "Two handlers match a message ambiguously"),
    NO_MESSAGE("0109", "A handler has no message parameter"),
    SEVERAL_MESSAGES("0110", "A handler has an unsupported parameter"),
    FOREIGN_CONTEXT("0111", "A context or ReplyTo parameter is invalid"),
    REPLY_AND_REPLY_TO("0112", "A handler returns a value and takes a ReplyTo"),
    STATIC_HANDLER("0113", "A handler is static"),
    UNTYPED_REPLY("0114", "A reply type is unspecified"),
    GENERIC_HANDLER("0115", "A handler has type parameters"),
    SAME_ERASURE("0116", "Two message types have the same erasure"),
    RETRY_CONFLICT("0117", "Handlers of one message declare different retry policies"),
    OVERLOADED_OPERATION("0118", "Two operations have the same name"),
    ARGUMENTS_DIFFER("0119", "A behavior declares an operation with other arguments"),
    OPERATION_CLASH("0120", "An operation clashes with a method of the ref"),
    INVALID_ARGUMENT("0121", "A parameter can't be an argument of an operation"),
    MISSING_PARAMETER_NAMES("0122", "A class file has no parameter names"),
    OPERATION_TAKES_ITS_MESSAGE("0123", "An operation has the stored name of a record that it takes"),

    REPLY_MISSES_OPERATION("0124", "An operation looks like the handler of a delivery's reply"),
    INHERITED_OPERATIONS("0125", "An actor inherits operations"),
    HIDDEN_OVERLOAD("0126", "An overload hides an annotated method"),
    UNENCODABLE_STATE("0201", "A durable field is not serializable"),
    PRIVATE_STATE("0202", "A durable field is private"),
    UNKNOWN_EXCLUDE("0203", "An excluded field does not exist"),
    FINAL_STATE("0204", "A durable field is final"),
    UNRESTORABLE_BEHAVIOR("0205", "A durable behavior has no usable constructor"),
    STATE_METHODS("0206", "@SaveState and @LoadState don't match"),
    INVALID_STABLE_NAME("0207", "A stable name is duplicated or invalid"),
    NO_CODEC("0208", "The class in @EncodedBy is not a codec"),
    NAME_COLLISION("0209", "Two types have the same wire name or id"),
    LOST_BEHAVIOR_STATE("0210", "A field of a durable behavior would not be persisted"),
    PROVIDED_STATE("0211", "A durable field holds an injected dependency"),
    UNPERSISTED_CHANGE("0212", "A handler modifies a field that is not persisted"),
    SHARED_STATE("0213", "Recovery separates objects that share a value"),
    CHANGED_VALUE("0214", "Recovery would change a behavior or a record"),
    UNREADABLE_TYPE("0221", "A type has changed incompatibly"),
    REMOVED("0222", "A removed element may still be in stored data"),
    SCHEMA_OUT_OF_DATE("0223", "The schema file is out of date"),
    UNUSABLE_SCHEMA("0224", "The schema file is missing or invalid"),
    LOST_VALUES("0225", "Stored values would be lost"),
    MISSING_DEFAULT("0226", "A new component may need a default"),
    INVALID_MIGRATION("0227", "A migration is invalid"),
    MISSING_MIGRATION("0228", "The migrations don't match the stored versions"),
    RENAMED_ACTOR("0229", "A durable actor may have been renamed"),
    UNMIGRATED_MESSAGE("0230", "A migration doesn't convert stored messages"),
    RECOMPUTED_PROPERTY("0231", "A Kotlin property is not serialized"),
    UNERASABLE_VALUE("0232", "An erasure can't remove a sensitive value"),
    CHANGED_BEHAVIOR("0234", "A stored actor has run with other defaults"),
    UNION_OVERLAP("0301", "Two union members accept the same message"),
    UNION_MEMBER("0302", "A union member is not an actor"),
    UNION_CYCLE("0303", "A union contains itself"),
    EMPTY_UNION("0304", "A union has no members"),
    UNION_KIND("0305", "A union is not a non-generic interface"),

    INNER_ACTOR("0401", "An actor is an inner class"),
    GENERIC_ACTOR("0402", "An actor class has type parameters"),
    NOT_A_CLASS("0403", "An actor is not a class"),
    ABSTRACT_ACTOR("0404", "An actor class is abstract"),
    PRIVATE_ACTOR("0405", "An actor or union is private"),
    MISPLACED_ANNOTATION("0406", "An annotation is misplaced"),
    NO_CONSTRUCTOR("0407", "An actor's constructors are all private"),
    CONTEXT_IN_CONSTRUCTOR("0408", "A constructor takes a context"),
    PRIVATE_BEHAVIOR("0409", "A behavior is private"),
    EMPTY_BEHAVIOR("0410", "A behavior has no handlers"),
    MISPLACED_BEHAVIOR("0411", "A behavior is not nested in an actor"),
    GENERIC_BEHAVIOR("0412", "A behavior has type parameters"),
    IDLE_ACTOR("0413", "An actor has no handlers"),
    SAME_SPEC("0414", "Two constructors differ only in @Provided parameters"),
    UNPROVIDABLE("0415", "A @Provided parameter uses a type parameter"),
    IGNORED_ANNOTATION("0416", "An annotation works only on a bean"),
    IGNORED_INJECTION("0417", "A field, setter or parameter is not injected"),
    NOT_INHERITED("0418", "An actor doesn't inherit an annotation"),
    INVALID_REFUSAL("0419", "A class can't be a refusal"),
    UNSERIALIZABLE_REFUSAL("0420", "A refusal is not serializable"),
    UNUSABLE_KOTLIN("0421", "A Kotlin declaration is not usable from Java"),
    UNRESOLVED_BY_KAPT("0422", "kapt cannot resolve a generated type"),
    LATE_REFUSAL("0423", "A refusal follows a change that is not rolled back"),

    NAME_TAKEN("0501", "A generated class name is already in use"),
    BAD_DURATION("0502", "A duration is invalid"),
    SUPERVISION_OUT_OF_RANGE("0503", "A supervision setting is out of range"),
    HOOK_PARAMETER("0504", "A hook has an unsupported parameter"),
    HOOK_RETURN("0505", "A hook returns the wrong type"),
    TWO_HOOKS("0506", "A hook is declared twice"),
    UNCALLABLE_HOOK("0507", "A hook is private, static or generic"),
    AMBIGUOUS_NAME("0508", "A generated class name is ambiguous"),
    PRIVATE_TYPE("0509", "A type is inaccessible to generated code"),
    INDEX_NOT_PROVIDED("0510", "A named module doesn't provide its actor index"),
    INVALID_PREFIX("0511", "A @Prefix is not a valid class name"),
    RETRY_OUT_OF_RANGE("0512", "A value of @Retry is out of range"),
    UNKNOWN_DEFAULTS("0513", "The selected defaults don't exist"),
    LOST_ORDER("0609", "A durable field loses its order"),

    UNSUPPORTED_KEY("0701", "A key type has no stable text form"),
    KEYED_CONSTRUCTORS("0702", "A keyed actor has several constructors"),
    INVALID_KEYED("0703", "A value of @Keyed is invalid"),
    PREFIX_COLLISION("0704", "Two keyed actors have overlapping prefixes"),
    CHANGED_KEY("0705", "A prefix or key type has changed"),
    LOCAL_MESSAGE("0706", "A message of a keyed actor is not serializable"),

    CALLS_NEED_STATE("0721", "An actor that uses calls is not durable"),
    INVALID_RESULT_HANDLER("0722", "An @OnResult method has an invalid signature"),
    UNKNOWN_CALL("0723", "An @OnResult method doesn't match a message of an actor"),
    RESULT_TYPE_DIFFERS("0724", "A result type doesn't match the receiver's reply"),
    UNENCODABLE_CALL("0725", "A call or its reply is not serializable"),
    TWO_RESULT_HANDLERS("0726", "A call has two @OnResult methods"),
    RETENTION_OUT_OF_RANGE("0727", "A value of @RequestRetention is out of range"),

    EVENTS_WITHOUT_STATE("0741", "An actor that emits events is not durable"),
    INVALID_EVENT("0742", "A type is not a valid event"),
    KEEP_OUT_OF_RANGE("0743", "The number of events to keep is out of range"),
    INVALID_FOLLOWER("0744", "A class cannot be a follower"),
    UNHANDLED_EVENT("0745", "A follower or subscriber has no handler for an event"),
    MISSING_FOLLOWER_KEY("0746", "An event cannot supply a follower's key"),
    UNUSED_KEY_COMPONENT("0747", "A follower's key doesn't come from the component with its name"),
    CHANGED_ROUTE("0748", "The source of a follower's key has changed"),

    INVALID_VIEW("0761", "A @View method is invalid"),
    INVALID_COLUMN("0762", "A component cannot be a column of a view"),
    INVALID_PROJECTION("0763", "A projection or one of its methods is invalid"),
    UNPROJECTED_EVENT("0764", "An event doesn't have exactly one handler in a projection"),
    CHANGED_PROJECTION("0765", "A projection was renamed or has lost an emitter"),
    UNPERSISTED_IN_VIEW("0766", "A @View method reads a field that is not persisted"),
    CHANGED_VIEW("0767", "A @View method has changed without a new version"),
    INVALID_PARTITION_KEY("0768", "An event lacks the partition key of a projection"),
    UNUSED_PARTITIONS("0769", "A projection of several classes has partitions but no key"),

    INVALID_SAGA("0771", "A class cannot be a saga"),
    INVALID_STEP("0772", "A method of a saga is invalid"),
    UNKNOWN_SAGA_METHOD("0773", "An undo or when method does not exist"),
    STRANDED_SAGA("0774", "A change would strand running sagas"),
    HALF_DONE_SAGA("0775", "A saga could end half done"),
    INCONSISTENT_SAGA("0776", "A change could make running sagas skip or repeat work"),
    MISSING_UNDO("0777", "A step has no undo method and is not a point of no return"),
    INVALID_LIMIT("0781", "A @Limit is invalid"),
    INVALID_SCHEDULE("0782", "A handler cannot have a schedule"),
    INVALID_CRON("0783", "A cron expression or its zone is invalid"),
    INVALID_POOL("0784", "A class cannot be a pool"),
    INVALID_SUBSCRIPTION("0785", "An actor cannot subscribe to a class"),
    INVALID_ROLE("0786", "A class cannot have a role");

    private final String number;
    private final String title;

    Code(String number, String title) {
        this.number = number;
        this.title = title;
    }

    /** Returns the title of the code's documentation page. */
    public String title() {
        return title;
    }

    /** Returns the path of the code's page in Casty's repository. */
    public String page() {
        return "docs/errors/" + this + ".md";
    }

    /** Returns the code as users see it, such as {@code CASTY-0101}. */
    @Override
    public String toString() {
        return "CASTY-" + number;
    }
}
