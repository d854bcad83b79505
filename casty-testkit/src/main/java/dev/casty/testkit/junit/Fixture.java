package dev.casty.testkit.junit;

import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.TestRun;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds a test's fixture: anything that JUnit sets up or tears down for each invocation. That includes instance fields,
 * lifecycle methods, injected parameters and third-party extensions, also in superclasses and enclosing classes.
 */
final class Fixture {
    private static final String AUTODETECTION = "junit.jupiter.extensions.autodetection.enabled";

    private Fixture() {}

    /** Describes one part of the fixture, such as "the field bank", or returns empty if the test has no fixture. */
    static Optional<String> find(ExtensionContext context) {
        if (context.getConfigurationParameter(AUTODETECTION)
                .filter(value -> Boolean.parseBoolean(value.strip()))
                .isPresent()) {
            return Optional.of("automatically registered extensions");
        }
        var method = context.getRequiredTestMethod();
        boolean isParameterized = hasOtherTemplate(context);
        return Stream.of(
                        testClasses(context).flatMap(Fixture::inClass),
                        extensions(method),
                        Stream.of(method.getParameters()).flatMap(each -> inParameter(each, isParameterized)))
                .flatMap(each -> each)
                .findFirst();
    }

    /** Returns whether an annotation other than {@code @CastyTest} makes the method a test template. */
    static boolean hasOtherTemplate(ExtensionContext context) {
        return hasOtherTemplate(context.getRequiredTestMethod(), new HashSet<>(Set.of(CastyTest.class)));
    }

    private static boolean hasOtherTemplate(AnnotatedElement element, Set<Class<?>> visited) {
        for (var annotation : element.getAnnotations()) {
            var type = annotation.annotationType();
            if (type == TestTemplate.class || (visited.add(type) && hasOtherTemplate(type, visited))) {
                return true;
            }
        }
        return false;
    }

    private static Stream<Class<?>> testClasses(ExtensionContext context) {
        var enclosing = context.getParent().stream().flatMap(Fixture::testClasses);
        return Stream.<Class<?>>concat(context.getTestClass().stream(), enclosing)
                .distinct();
    }

    private static Stream<String> inClass(Class<?> type) {
        return Stream.of(
                        ReflectionSupport.findFields(type, Fixture::isPerInvocation, TOP_DOWN).stream()
                                .map(field -> "the field " + field.getName()),
                        Stream.of(BeforeEach.class, AfterEach.class)
                                .flatMap(each -> AnnotationSupport.findAnnotatedMethods(type, each, TOP_DOWN).stream())
                                .map(method -> "the lifecycle method " + method.getName()),
                        extensions(type),
                        Stream.of(type.getDeclaredConstructors())
                                .filter(each -> each.getParameterCount() > (isInner(type) ? 1 : 0))
                                .map(_ -> "constructor parameters"))
                .flatMap(each -> each);
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && ModifierSupport.isNotStatic(type);
    }

    private static boolean isPerInvocation(Field field) {
        return ModifierSupport.isStatic(field)
                ? isAnnotated(field, RegisterExtension.class)
                        || extensions(field).findAny().isPresent()
                : !field.isSynthetic();
    }

    /** The arguments of a parameterized test are the same for all seeds, so they are not part of the fixture. */
    private static Stream<String> inParameter(Parameter parameter, boolean isParameterized) {
        boolean isInjected =
                isAnnotated(parameter, TempDir.class) || (!isParameterized && !TestRun.provides(parameter.getType()));
        return isInjected
                ? Stream.of("a parameter of type " + parameter.getType().getSimpleName())
                : extensions(parameter);
    }

    /** JUnit's own extensions are conditions and templates, which set nothing up. */
    private static Stream<String> extensions(AnnotatedElement element) {
        return findRepeatableAnnotations(element, ExtendWith.class).stream()
                .flatMap(each -> Stream.of(each.value()))
                .filter(each -> each != CastyExtension.class && !each.getName().startsWith("org.junit.jupiter."))
                .map(each -> "the extension " + each.getSimpleName());
    }
}
