package dev.casty.spring.injection;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.MethodParameter;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.core.annotation.AnnotationUtils;

/**
 * A constructor parameter as Spring sees it, plus two facts that only the annotation processor knows: the parameter's
 * name, and the name in {@code @Provided}, which appears as a {@link Qualifier}.
 */
final class ActorParameter extends MethodParameter {
    private final String qualifier;

    private ActorParameter(Constructor<?> constructor, int index, String qualifier) {
        super(constructor, index);
        this.qualifier = qualifier;
    }

    static MethodParameter of(Constructor<?> constructor, List<String> names, String name, String qualifier) {
        var parameter = new ActorParameter(constructor, names.indexOf(name), qualifier);
        parameter.initParameterNameDiscovery(new KnownNames(names));
        // Spring works with plain copies of the parameter, which keep only the values that have been computed.
        var _ = parameter.getParameterName();
        if (parameter.getParameterAnnotations().length == 0 && !qualifier.isEmpty()) {
            throw new IllegalStateException("@Provided(\"" + qualifier + "\") in " + constructor + " is not visible at"
                    + " run time. Compile the actor with the same version of casty-annotations and casty-processor");
        }
        return parameter;
    }

    /** Spring calls this only for a parameter that has an annotation, so {@code @Provided} is retained at run time. */
    @Override
    protected Annotation[] adaptAnnotationArray(Annotation[] declared) {
        if (qualifier.isEmpty()) {
            return declared;
        }
        var all = Arrays.copyOf(declared, declared.length + 1);
        all[declared.length] = AnnotationUtils.synthesizeAnnotation(Map.of("value", qualifier), Qualifier.class, null);
        return all;
    }

    /** The annotations of the constructor itself stay as declared. */
    @Override
    public Annotation[] getMethodAnnotations() {
        return getExecutable().getAnnotations();
    }

    private record KnownNames(List<String> names) implements ParameterNameDiscoverer {
        @Override
        public @Nullable String @Nullable [] getParameterNames(Method method) {
            return null;
        }

        @Override
        public @Nullable String @Nullable [] getParameterNames(Constructor<?> constructor) {
            return names.toArray(String[]::new);
        }
    }
}
