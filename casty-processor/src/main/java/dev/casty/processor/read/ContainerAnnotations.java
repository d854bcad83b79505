package dev.casty.processor.read;

import dev.casty.processor.model.IgnoredAnnotation.Purpose;
import dev.casty.processor.read.element.Compilation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.TypeElement;

/** Recognizes, by name, the Spring and Jakarta annotations that work only on container-managed objects. */
final class ContainerAnnotations {
    private static final Map<String, Purpose> PURPOSES = Stream.of(
                    spring(Purpose.TRANSACTION, "transaction.annotation", "Transactional"),
                    jakarta(Purpose.TRANSACTION, "transaction", "Transactional"),
                    spring(Purpose.ASYNC, "scheduling.annotation", "Async"),
                    spring(Purpose.SCHEDULE, "scheduling.annotation", "Scheduled", "Schedules"),
                    spring(Purpose.LISTENER, "context.event", "EventListener"),
                    spring(Purpose.LISTENER, "jms.annotation", "JmsListener"),
                    spring(Purpose.LISTENER, "kafka.annotation", "KafkaListener"),
                    spring(Purpose.LISTENER, "amqp.rabbit.annotation", "RabbitListener"),
                    spring(
                            Purpose.AUTHORIZATION,
                            "security.access.prepost",
                            "PreAuthorize",
                            "PostAuthorize",
                            "PreFilter",
                            "PostFilter"),
                    spring(Purpose.AUTHORIZATION, "security.access.annotation", "Secured"),
                    jakarta(Purpose.AUTHORIZATION, "annotation.security", "RolesAllowed", "DenyAll"),
                    spring(Purpose.INTERCEPTOR, "cache.annotation", "Cacheable", "CachePut", "CacheEvict", "Caching"),
                    spring(Purpose.INTERCEPTOR, "validation.annotation", "Validated"),
                    spring(Purpose.INTERCEPTOR, "retry.annotation", "Retryable"),
                    spring(Purpose.INTERCEPTOR, "resilience.annotation", "Retryable", "ConcurrencyLimit"),
                    named(Purpose.INTERCEPTOR, "io.micrometer.core.annotation", "Timed", "Counted"),
                    named(Purpose.INTERCEPTOR, "io.micrometer.observation.annotation", "Observed"),
                    jakarta(Purpose.VALIDATION, "validation", "Valid"),
                    jakarta(Purpose.START, "annotation", "PostConstruct"),
                    jakarta(Purpose.STOP, "annotation", "PreDestroy"),
                    spring(Purpose.COMPONENT, "stereotype", "Component"),
                    spring(Purpose.INJECTION, "beans.factory.annotation", "Autowired"),
                    jakarta(Purpose.INJECTION, "inject", "Inject"),
                    jakarta(Purpose.INJECTION, "annotation", "Resource"),
                    jakarta(Purpose.INJECTION, "persistence", "PersistenceContext", "PersistenceUnit"),
                    spring(Purpose.PROPERTY, "beans.factory.annotation", "Value"))
            .flatMap(each -> each)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    /** A container annotation, by its simple name. */
    record Match(String name, Purpose purpose) {}

    private ContainerAnnotations() {}

    /** Returns the container annotations that an annotation is, or is meta-annotated with at any depth. */
    static List<Match> matching(AnnotationMirror annotation) {
        return matching(annotation, new HashSet<>()).toList();
    }

    private static Stream<Match> matching(AnnotationMirror annotation, Set<String> seen) {
        if (!(annotation.getAnnotationType().asElement() instanceof TypeElement type)) {
            return Stream.empty();
        }
        var name = Compilation.qualifiedName(type);
        if (name.startsWith("java.") || name.startsWith("dev.casty.annotation.") || !seen.add(name)) {
            return Stream.empty();
        }
        var purpose = PURPOSES.get(name);
        return purpose == null
                ? type.getAnnotationMirrors().stream().flatMap(each -> matching(each, seen))
                : Stream.of(new Match(type.getSimpleName().toString(), purpose));
    }

    private static Stream<Map.Entry<String, Purpose>> spring(Purpose purpose, String subpackage, String... names) {
        return named(purpose, "org.springframework." + subpackage, names);
    }

    private static Stream<Map.Entry<String, Purpose>> jakarta(Purpose purpose, String subpackage, String... names) {
        return Stream.of("jakarta.", "javax.").flatMap(root -> named(purpose, root + subpackage, names));
    }

    private static Stream<Map.Entry<String, Purpose>> named(Purpose purpose, String packageName, String... names) {
        return Stream.of(names).map(each -> Map.entry(packageName + "." + each, purpose));
    }
}
