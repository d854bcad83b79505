package dev.casty.tests.reports;

import dev.casty.ActorSystem;
import dev.casty.spi.Projector;
import dev.casty.spi.ViewQuery;
import dev.casty.stream.History;
import dev.casty.tests.reports.application.Report;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls the generated refs and queries of one release by reflection. Enum constants are passed as their stable names. */
record Client(ActorSystem system, ReleaseShape release, ClassLoader classes, String packageName) {
    /** Returns the number of the release that has handled the request. */
    int ask(Request request) {
        var key = request.key();
        return (Integer)
                switch (request) {
                    case Request.Pay pay ->
                        ask("Account", key, "Pay", pay.cents(), Account.email(pay), pay.fee(), Account.phone(pay));
                    case Request.Refund refund -> ask("Account", key, "Refund", refund.cents());
                    case Request.Verify _ -> ask("Account", key, "Verify");
                    case Request.Assign assign ->
                        ask("Account", key, assign.field().message(), assign.value());
                    case Request.Close _ -> ask("Account", key, "Close");
                    case Request.Forget forget -> ask("Account", key, "Forget", forget.deletes());
                    case Request.Sell sell -> ask("Till", key, "Sell", sell.cents());
                };
    }

    List<@Nullable Object> state(String key) {
        return components(ask("Account", key, "Read"));
    }

    /** Ignores the arguments that the release's message has no components for. */
    private Object ask(String actor, String key, String message, @Nullable Object... arguments) {
        var type = load(actor + "$" + message);
        var ref = ref(actor, key);
        return reflect(() -> {
            var constructor = type.getConstructors()[0];
            var values = new @Nullable Object[constructor.getParameterCount()];
            Arrays.setAll(values, at -> toJava(arguments[at], constructor.getParameterTypes()[at]));
            return ref.getClass().getMethod("ask", type).invoke(ref, constructor.newInstance(values));
        });
    }

    private Object ref(String actor, String key) {
        return reflect(() -> load(actor + "Ref")
                .getMethod("of", ActorSystem.class, String.class)
                .invoke(null, system, key));
    }

    History<?> history(String key) {
        var ref = ref("Account", key);
        return (History<?>) reflect(() -> ref.getClass().getMethod("history").invoke(ref));
    }

    ViewQuery<?, ?> view() {
        return (ViewQuery<?, ?>) reflect(
                () -> load("AccountRef").getMethod("view", ActorSystem.class).invoke(null, system));
    }

    /** Calls a method of a query that has no parameter. */
    static ViewQuery<?, ?> refine(ViewQuery<?, ?> query, String method) {
        return (ViewQuery<?, ?>)
                reflect(() -> query.getClass().getMethod(method).invoke(query));
    }

    /** Calls a filter with a value of a column, or with a list of values. */
    ViewQuery<?, ?> filter(ViewQuery<?, ?> query, Column column, String suffix, @Nullable Object argument) {
        var type = column.type() == ValueType.CONSTANT ? load("Account$" + column.source()) : Object.class;
        var converted = argument instanceof List<?> values
                ? values.stream().map(each -> toJava(each, type)).toList()
                : toJava(argument, type);
        var method = Stream.of(query.getClass().getMethods())
                .filter(each -> each.getName().equals(column.name() + suffix) && each.getParameterCount() == 1)
                .findFirst()
                .orElseThrow();
        return (ViewQuery<?, ?>) reflect(() -> method.invoke(query, converted));
    }

    /** Creates the generated projector of a projection. */
    Projector projector(ProjectionShape shape, Report report) {
        var type = load(shape.className());
        return (Projector) reflect(() -> load(shape.className() + "Projector")
                .getConstructor(type)
                .newInstance(type.getConstructor(Report.class).newInstance(report)));
    }

    static List<@Nullable Object> components(Object record) {
        var values = new ArrayList<@Nullable Object>();
        for (var each : record.getClass().getRecordComponents()) {
            var value = reflect(() -> Optional.ofNullable(each.getAccessor().invoke(record)))
                    .orElse(null);
            values.add(value instanceof Enum<?> constant ? stableName(constant) : value);
        }
        return values;
    }

    private static @Nullable Object toJava(@Nullable Object value, Class<?> type) {
        return value == null || !type.isEnum()
                ? value
                : Stream.of(type.getEnumConstants())
                        .filter(each -> stableName((Enum<?>) each).equals(value))
                        .findFirst()
                        .orElseThrow();
    }

    private static String stableName(Enum<?> constant) {
        return constant.name().equals("ACE") ? "GOLD" : constant.name();
    }

    Class<?> load(String name) {
        return reflect(() -> classes.loadClass(packageName + "." + name));
    }

    private interface Reflective<T> {
        T call() throws ReflectiveOperationException;
    }

    private static <T> T reflect(Reflective<T> call) {
        try {
            return call.call();
        } catch (InvocationTargetException e) {
            if (e.getTargetException() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new LinkageError("a generated class has thrown " + e.getTargetException(), e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a generated class can't be called: " + e, e);
        }
    }
}
