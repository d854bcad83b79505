package dev.casty.processor;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.BiFunction;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.Processor;
import javax.lang.model.util.Elements;

/** Runs a processor behind a proxy of the processing environment, which can alter the results of calls. */
public final class WrappedProcessor extends DelegatingProcessor {
    private final BiFunction<String, Object, Object> change;

    /** {@code change} receives the name and the result of each call, and returns the result to use. */
    WrappedProcessor(Processor processor, BiFunction<String, Object, Object> change) {
        super(processor);
        this.change = change;
    }

    /** Simulates a compiler that doesn't expose source files. */
    public static Processor withoutSources(Processor processor) {
        return new WrappedProcessor(
                processor,
                (method, result) -> method.equals("getElementUtils")
                        ? proxy(Elements.class, result, (name, any) -> {
                            if (name.equals("getFileObjectOf")) {
                                throw new UnsupportedOperationException();
                            }
                            return any;
                        })
                        : result);
    }

    @Override
    protected ProcessingEnvironment wrap(ProcessingEnvironment environment) {
        return proxy(ProcessingEnvironment.class, environment, change);
    }

    private static <T> T proxy(Class<T> type, Object target, BiFunction<String, Object, Object> change) {
        return type.cast(Proxy.newProxyInstance(
                WrappedProcessor.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return change.apply(method.getName(), method.invoke(target, arguments));
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }
}
