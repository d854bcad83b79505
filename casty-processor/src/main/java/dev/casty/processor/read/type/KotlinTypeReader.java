package dev.casty.processor.read.type;

import dev.casty.processor.model.type.KotlinType.Unsupported;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.SealedTypes;
import java.util.List;
import java.util.Optional;

/** Reads the Kotlin classes that are not data classes, for serialization. */
final class KotlinTypeReader {
    private KotlinTypeReader() {}

    /** Returns why a class can't be serialized; empty if its shape decides that, as it does for a Java class. */
    static Optional<Unsupported> problem(KotlinClass type) {
        return switch (type.metadata().kind()) {
            case ENUM -> hiddenAnnotation(type);
            case VALUE_CLASS ->
                unsupported("is a value class, which Java code cannot create", "use a data class or the wrapped type");
            case COMPANION -> unsupported("is a companion object", "use a data object");
            case OTHER ->
                SealedTypes.isAbstract(type.element())
                        ? unsupported(
                                "is neither sealed nor a data class", "make it sealed, or name an @EncodedBy codec")
                        : unsupported("is not a data class", "make it a data class, or name an @EncodedBy codec");
            case OBJECT, SEALED, DATA_CLASS -> Optional.empty();
        };
    }

    private static Optional<Unsupported> unsupported(String reason, String help) {
        return Optional.of(new Unsupported("", reason, help));
    }

    private static Optional<Unsupported> hiddenAnnotation(KotlinClass type) {
        var visible = TypeTableReader.constants(type.element());
        return type.metadata().enumEntries().stream()
                .filter(each -> KotlinClass.anyOfCasty(each.annotations())
                        && find(visible, each.name()).isEmpty())
                .findFirst()
                .map(each -> new Unsupported(
                        each.name(), "is not a Java identifier, so kapt hides its annotations", "rename the constant"));
    }

    /** Returns all constants of an enum class, including those that its stub omits. */
    static List<Constant> constants(KotlinClass type) {
        var visible = TypeTableReader.constants(type.element());
        return type.metadata().enumEntries().stream()
                .map(each -> find(visible, each.name()).orElse(new Constant(each.name(), each.name())))
                .toList();
    }

    private static Optional<Constant> find(List<Constant> constants, String name) {
        return constants.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
