package dev.casty.processor.report;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Rewrites a violation in a Kotlin class. The rules see only kapt's Java stub and give their advice in Java. */
final class KotlinAdvice {
    private static final String DELEGATE = "$delegate";
    private static final String EXEMPT = "if it is not state, annotate it with @Transient";

    /** Regular expressions for Java terms, with their replacements. */
    private static final List<Map.Entry<String, String>> TERMS = List.of(
            Map.entry("(?:mark|make) (it|the property) transient", "annotate $1 with @Transient"),
            Map.entry("exclude = (\"[^\"]*\")", "exclude = [$1]"),
            Map.entry("(\\w)\\.class\\b", "$1::class"),
            Map.entry("\\(\\{([^{}]*::class)}\\)", "($1)"),
            Map.entry("\\b([Aa]) record\\b", "$1 data class"),
            Map.entry("\\brecords\\b(?=,| of)", "data classes"),
            Map.entry("\\bfinal class\\b", "class"),
            Map.entry("\\bmake it final\\b(?! instead)", "make it a val"),
            Map.entry("\\bremove final\\b", "make it a var"));

    private KotlinAdvice() {}

    /** Returns the violation unchanged if it is in Java code. */
    static Violation apply(Violation violation) {
        var element = violation.origin().element();
        if (enclosing(element).noneMatch(KotlinAdvice::isKotlinClass)) {
            return violation;
        }
        var specific = specific(violation, element);
        return new Violation(
                        specific.code(),
                        specific.origin(),
                        specific.summary(),
                        specific.details(),
                        specific.helpLines().stream().map(KotlinAdvice::terms).toList(),
                        KotlinSnippets.translate(specific.withSnippet()))
                .because("in Kotlin: " + describe(element));
    }

    private static Violation specific(Violation violation, Element element) {
        var code = violation.code();
        var name = element.getSimpleName().toString();
        boolean isField = element.getKind() == ElementKind.FIELD;
        if (isField && name.endsWith(DELEGATE) && code != Code.RECOMPUTED_PROPERTY) {
            return replaced(
                            violation,
                            name.replace(DELEGATE, "") + " is a delegated property, which cannot be persisted")
                    .help(
                            "if it is state, declare it as @JvmField var without by;",
                            "if it is not, annotate it with @delegate:Transient");
        }
        if (isField && code == Code.PRIVATE_STATE && element.getModifiers().contains(Modifier.PRIVATE)) {
            return replaced(violation, name + " has a private backing field, so generated code cannot persist it")
                    .help("declare it as @JvmField var, without private or custom accessors;", EXEMPT);
        }
        if (element.getKind() == ElementKind.METHOD
                && (code == Code.STATIC_HANDLER || (code == Code.MISPLACED_ANNOTATION && isInCompanion(element)))) {
            return replaced(violation, violation.summary())
                    .help("move it from the companion object to the actor's class");
        }
        if (code == Code.INNER_ACTOR) {
            return replaced(violation, violation.summary())
                    .help("remove inner, and pass what it needs to its constructor");
        }
        return violation;
    }

    private static boolean isInCompanion(Element member) {
        return enclosing(member)
                .skip(1)
                .limit(1)
                .anyMatch(each -> each.getSimpleName().contentEquals("Companion"));
    }

    private static Violation replaced(Violation violation, String fact) {
        return Violation.of(violation.code(), violation.origin(), fact);
    }

    static String terms(String advice) {
        var text = advice;
        for (var term : TERMS) {
            text = Pattern.compile(term.getKey()).matcher(text).replaceAll(term.getValue());
        }
        return text;
    }

    // parameter ctx of function add of class shop.Cart
    private static String describe(Element element) {
        if (element instanceof TypeElement type) {
            return "class " + type.getQualifiedName();
        }
        // The JVM names of internal functions and delegate fields have a suffix.
        var name = element.getSimpleName().toString().replaceAll("(?<=.)\\$.*", "");
        var own = switch (element.getKind()) {
            case FIELD -> "property " + name;
            case METHOD -> "function " + name;
            case PARAMETER -> "parameter " + name;
            case CONSTRUCTOR -> "constructor";
            default -> name;
        };
        var around = element.getEnclosingElement();
        return around == null ? own : own + " of " + describe(around);
    }

    private static Stream<Element> enclosing(Element element) {
        return Stream.iterate(element, each -> each != null, Element::getEnclosingElement);
    }

    private static boolean isKotlinClass(Element element) {
        return element instanceof TypeElement
                && element.getAnnotationMirrors().stream()
                        .anyMatch(each -> each.getAnnotationType().asElement() instanceof TypeElement annotation
                                && annotation.getQualifiedName().contentEquals("kotlin.Metadata"));
    }
}
