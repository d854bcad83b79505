package dev.casty.runtime.durable.tracked.compared;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.Instruction;
import dev.casty.runtime.classfile.MethodBody;
import dev.casty.runtime.classfile.escape.EscapeAnalysis;
import dev.casty.spi.StateType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Knows, for each durable class, which fields get collections that nothing else can reach. Only those may be wrapped,
 * because a change through any other reference would bypass the wrapper's log. Without class files, as in a native
 * image, no collection counts as private. Thread-safe.
 */
public final class PrivateCollections {

    private static final ClassValue<IntPredicate> FROM_CONSTRUCTOR =
            verdicts(EscapeAnalysis::isPrivateAfterConstructor);

    private static final ClassValue<IntPredicate> FROM_HANDLER = verdicts(EscapeAnalysis::isPrivateAfterHandler);

    private static final ClassValue<IntPredicate> SHARED_FOR_LIFE = verdicts(EscapeAnalysis::isSharedForLife);

    /** By the name of the message's class, which unlike the class itself doesn't keep a class loader alive. */
    private static final ClassValue<Map<String, IntPredicate>> FROM_MESSAGE = new ClassValue<>() {
        @Override
        protected Map<String, IntPredicate> computeValue(Class<?> stateType) {
            return new ConcurrentHashMap<>();
        }
    };

    private PrivateCollections() {}

    public static boolean isFromConstructorPrivate(StateType<?> type, int field) {
        return FROM_CONSTRUCTOR.get(type.getClass()).test(field);
    }

    /** See {@link EscapeAnalysis#isSharedForLife}. */
    public static boolean isSharedForLife(StateType<?> type, int field) {
        return SHARED_FOR_LIFE.get(type.getClass()).test(field);
    }

    /** With a message, only its handlers count. Otherwise all handlers, hooks and callbacks do. */
    public static boolean isFromHandlerPrivate(StateType<?> type, int field, @Nullable Object message) {
        return FROM_HANDLER.get(type.getClass()).test(field)
                || (message != null
                        && fromMessage(type.getClass(), message.getClass()).test(field));
    }

    private static IntPredicate fromMessage(Class<?> stateType, Class<?> message) {
        BiPredicate<EscapeAnalysis, String> isPrivate =
                (analysis, field) -> analysis.isPrivateAfterHandlerOf(message, field);
        return FROM_MESSAGE.get(stateType).computeIfAbsent(message.getName(), _ -> verdict(stateType, isPrivate));
    }

    private static ClassValue<IntPredicate> verdicts(BiPredicate<EscapeAnalysis, String> isPrivate) {
        return new ClassValue<>() {
            @Override
            protected IntPredicate computeValue(Class<?> stateType) {
                return verdict(stateType, isPrivate);
            }
        };
    }

    private static IntPredicate verdict(Class<?> stateType, BiPredicate<EscapeAnalysis, String> isPrivate) {
        try {
            return analyze(stateType, isPrivate).orElse(_ -> false);
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(PrivateCollections.class)
                    .debug("The code behind {} can't be analyzed, so its collections are compared", stateType, e);
            return _ -> false;
        }
    }

    private static Optional<IntPredicate> analyze(Class<?> stateType, BiPredicate<EscapeAnalysis, String> isPrivate) {
        var fields = collectionFields(stateType);
        return fields.values().stream()
                .findAny()
                .flatMap(any -> EscapeAnalysis.of(stateType, any.owner()))
                .map(analysis -> fields.entrySet().stream()
                        .filter(each -> isPrivate.test(analysis, each.getValue().name()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet()))
                .map(numbers -> numbers::contains);
    }

    /**
     * Returns the Java fields by their numbers. A {@link StateType} knows only their stable names, but in every release,
     * each case of its method {@code recorded} begins by reading the field.
     */
    private static Map<Integer, FieldRef> collectionFields(Class<?> stateType) {
        return ClassFile.of(stateType)
                .flatMap(file -> file.instanceMethods()
                        .filter(each -> each.name().equals("recorded") && !each.isSynthetic())
                        .findAny()
                        .flatMap(file::bodyOf))
                .map(PrivateCollections::fieldsOfCases)
                .orElse(Map.of());
    }

    private static Map<Integer, FieldRef> fieldsOfCases(MethodBody body) {
        var fields = new HashMap<Integer, FieldRef>();
        for (var instruction : body.instructions().values()) {
            if (instruction instanceof Instruction.Switch(var cases, int otherwise)) {
                cases.forEach((number, start) -> {
                    if (start != otherwise) {
                        fields.put(number, firstFieldFrom(start, body));
                    }
                });
            }
        }
        return fields;
    }

    private static FieldRef firstFieldFrom(int start, MethodBody body) {
        for (var each : body.instructions().tailMap(start).values()) {
            if (each instanceof Instruction.GetField(var field, boolean isStatic) && !isStatic) {
                return field;
            }
        }
        throw new IllegalArgumentException("the case at offset " + start + " reads no field");
    }
}
