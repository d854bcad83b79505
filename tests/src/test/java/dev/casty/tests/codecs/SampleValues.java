package dev.casty.tests.codecs;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates deterministic values of the types that the samples use. */
final class SampleValues {
    private static final Map<Type, Object> SIMPLE = Map.of(
            int.class,
            300,
            Integer.class,
            300,
            long.class,
            -5L,
            double.class,
            2.5,
            boolean.class,
            true,
            String.class,
            "gr\u00fcn",
            BigDecimal.class,
            new BigDecimal("12.50"),
            Currency.class,
            Currency.getInstance("EUR"),
            List.class,
            List.of()); // a reply's type is only known as a raw type

    private SampleValues() {}

    /** Returns a value of this type, or null if it needs a running system, as a ref does. */
    static @Nullable Object of(Type type) {
        if (type instanceof ParameterizedType generic) {
            var values = Arrays.stream(generic.getActualTypeArguments())
                    .map(SampleValues::of)
                    .toList();
            boolean isKnown = !values.contains(null);
            return switch (generic.getRawType().getTypeName()) {
                case "java.util.List" -> isKnown ? List.of(values.get(0)) : List.of();
                case "java.util.Map" -> isKnown ? Map.of(values.get(0), values.get(1)) : Map.of();
                case "java.util.Optional" -> Optional.ofNullable(values.get(0));
                default -> null;
            };
        }
        if (type instanceof Class<?> other && other.isEnum()) {
            return other.getEnumConstants()[0];
        }
        if (type instanceof Class<?> other && other.isRecord()) {
            return make(
                    other,
                    Arrays.stream(other.getRecordComponents())
                            .map(RecordComponent::getGenericType)
                            .toArray(Type[]::new));
        }
        return type instanceof Class<?> other && other.isSealed()
                ? of(other.getPermittedSubclasses()[0])
                : SIMPLE.get(type);
    }

    /** Creates an actor and populates its fields where possible. */
    static Object actor(Class<?> type) {
        var actor = make(type, type.getDeclaredConstructors()[0].getGenericParameterTypes());
        for (var field : type.getDeclaredFields()) {
            var value = of(field.getGenericType());
            if (value != null && !Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                set(field, actor, value);
            }
        }
        return actor;
    }

    private static void set(Field field, Object actor, Object value) {
        try {
            field.set(actor, value);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Object make(Class<?> type, Type... parameters) {
        try {
            var constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(
                    Arrays.stream(parameters).map(SampleValues::of).toArray());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("no value of " + type + " can be made: add one to SampleValues", e);
        }
    }
}
