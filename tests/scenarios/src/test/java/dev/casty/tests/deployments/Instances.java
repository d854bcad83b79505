package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Type.Enumeration;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Part;
import dev.casty.tests.deployments.Type.Product;
import dev.casty.tests.deployments.Type.Scalar;
import dev.casty.tests.deployments.Type.Shape;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts between the model's values and the objects of one compiled release, as its handlers' code would. */
@SuppressWarnings({"unchecked", "ReferenceEquality"}) // a handler keeps the objects that it doesn't change
record Instances(Program program, ClassLoader loader) {
    Client client() {
        return (Client) construct("Client");
    }

    Value readState(Object actor) {
        var state = Value.NONE;
        for (var each : program.fields) {
            var value = read(get(actor, each.name()), each.type());
            state = state.with(each.name(), scaled(value, 1, program.scaleOf(each.name())));
        }
        return state;
    }

    /** Changes the fields that differ. A collection is edited in place. */
    void writeState(Object actor, Value before, Value after) {
        for (var field : program.fields) {
            var old = before.child(field.name());
            var value = after.child(field.name());
            var current = get(actor, field.name());
            if (value != old && Write.isCollection(field.type())) {
                edit(Objects.requireNonNull(current), (Many) field.type(), old, value);
            } else if (value != old) {
                var scaled = scaled(value, program.scaleOf(field.name()), 1);
                set(actor, field.name(), build(current, field.type(), old, scaled));
            }
        }
    }

    void copyCollection(Object actor, Part field, Value value) {
        var type = (Many) field.type();
        set(actor, field.name(), collection(type, elements(get(actor, field.name()), value)));
    }

    private static Value scaled(Value value, int factor, int divisor) {
        if (factor == divisor || value.text().isEmpty()) {
            return value;
        }
        long number = Long.parseLong(value.text()) * factor;
        return Value.leaf(number % divisor == 0 ? String.valueOf(number / divisor) : number + "/" + divisor);
    }

    /** Reads a record, whatever its declared type. */
    Value readRecord(Object object) {
        var product = program.declared(Product.class).stream()
                .filter(each ->
                        program.javaName(each.name()).equals(object.getClass().getSimpleName()))
                .findFirst()
                .orElseThrow();
        var parts = new LinkedHashMap<String, Value>();
        product.parts().forEach(each -> parts.put(each.name(), read(get(object, each.name()), each.type())));
        return new Value(product.name(), parts);
    }

    private Value read(@Nullable Object object, Type type) {
        if (object == null || (object instanceof Number number && number.longValue() == 0)) {
            return Value.NONE;
        }
        return switch (type) {
            case Scalar _ -> Value.leaf(object.toString());
            case Enumeration choice ->
                Value.leaf(choice.constants()
                        .get(choice.constants().stream()
                                .map(program::javaName)
                                .toList()
                                .indexOf(object.toString())));
            case Many many -> {
                var children = new LinkedHashMap<String, Value>();
                if (object instanceof Map<?, ?> map) {
                    map.forEach((key, value) -> children.put(String.valueOf(key), read(value, many.element())));
                } else {
                    list(object).forEach(each -> children.put("" + children.size(), read(each, many.element())));
                }
                yield new Value(many.shape() == Shape.MAP ? Value.ENTRIES : Value.ELEMENTS, children);
            }
            default -> readRecord(object);
        };
    }

    Object create(Type type, Value value) {
        return Objects.requireNonNull(build(null, type, Value.NONE, value));
    }

    /** Returns the object for {@code after}, which reuses what it shares with {@code current}, the object for {@code before}. */
    private @Nullable Object build(@Nullable Object current, Type type, Value before, Value after) {
        if (after == before && current != null) {
            return current;
        }
        var text = after.text();
        return switch (type) {
            case Scalar.INT -> text.isEmpty() ? 0 : Integer.parseInt(text);
            case Scalar.LONG -> text.isEmpty() ? 0L : Long.parseLong(text);
            case Many many -> collection(many, rebuilt(elements(current, before), many, before, after));
            case Type _ when text.isEmpty() -> null;
            case Scalar.TEXT -> text;
            case Enumeration choice ->
                load(choice.name()).getEnumConstants()[choice.constants().indexOf(text)];
            default -> {
                var former = before.text().equals(text) ? current : null;
                yield construct(
                        text,
                        type.productOf(after).parts().stream()
                                .map(each -> build(
                                        former == null ? null : get(former, each.name()),
                                        each.type(),
                                        former == null ? Value.NONE : before.child(each.name()),
                                        after.child(each.name())))
                                .toArray());
            }
        };
    }

    private Map<String, Object> rebuilt(Map<String, Object> elements, Many type, Value before, Value after) {
        var result = new LinkedHashMap<String, Object>();
        after.children()
                .forEach((key, value) -> result.put(
                        key,
                        Objects.requireNonNull(build(elements.get(key), type.element(), before.child(key), value))));
        return result;
    }

    private void edit(Object collection, Many type, Value before, Value after) {
        var old = elements(collection, before);
        var elements = rebuilt(old, type, before, after);
        if (collection instanceof Set<?>
                && old.keySet().stream().anyMatch(key -> elements.getOrDefault(key, old.get(key)) != old.get(key))) {
            ((Set<Object>) collection).clear(); // to keep the order
            old.clear();
        }
        int index = 0;
        for (var each : old.entrySet()) {
            var element = elements.remove(each.getKey());
            switch (collection) {
                case Map<?, ?> map when element == null -> map.remove(each.getKey());
                case List<?> list when element == null -> list.remove(index);
                case Set<?> set when element == null -> set.remove(each.getValue());
                case Map<?, ?> map
                when element != each.getValue() -> ((Map<String, Object>) map).put(each.getKey(), element);
                case List<?> list when element != each.getValue() -> ((List<Object>) list).set(index, element);
                default -> {}
            }
            index += element == null ? 0 : 1;
        }
        if (collection instanceof Map<?, ?> map) {
            ((Map<String, Object>) map).putAll(elements);
        } else {
            ((Collection<Object>) collection).addAll(elements.values());
        }
    }

    /** Returns the elements of a collection by the keys that they have in its model. */
    private static Map<String, Object> elements(@Nullable Object collection, Value model) {
        if (collection instanceof Map<?, ?> map) {
            return new LinkedHashMap<>((Map<String, Object>) map);
        }
        var elements = new LinkedHashMap<String, Object>();
        var keys = model.children().keySet().iterator();
        list(collection).forEach(each -> elements.put(keys.next(), each));
        return elements;
    }

    private static List<?> list(@Nullable Object collection) {
        return switch (collection) {
            case null -> List.of();
            case Optional<?> optional -> optional.stream().toList();
            default -> new ArrayList<>((Collection<?>) collection);
        };
    }

    private static Object collection(Many type, Map<String, Object> elements) {
        return switch (type.shape()) {
            case LIST -> new ArrayList<>(elements.values());
            case SET -> new LinkedHashSet<>(elements.values());
            case MAP -> elements;
            case OPTIONAL -> elements.values().stream().findFirst();
        };
    }

    private @Nullable Object get(Object holder, String name) {
        try {
            return field(holder, name).get(holder);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    void set(Object holder, String name, @Nullable Object value) {
        try {
            field(holder, name).set(holder, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    private Field field(Object holder, String name) throws NoSuchFieldException {
        var field = holder.getClass().getDeclaredField(program.javaName(name));
        field.setAccessible(true);
        return field;
    }

    private Object construct(String type, @Nullable Object... arguments) {
        try {
            var constructor = load(type).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type, e);
        }
    }

    private Class<?> load(String type) {
        try {
            return loader.loadClass("app." + program.name + "$" + program.javaName(type));
        } catch (ClassNotFoundException e) {
            throw new LinkageError(type, e);
        }
    }
}
