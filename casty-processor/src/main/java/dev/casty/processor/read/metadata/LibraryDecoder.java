package dev.casty.processor.read.metadata;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.casty.processor.read.metadata.ClassMetadata.Constructor;
import dev.casty.processor.read.metadata.ClassMetadata.EnumEntry;
import dev.casty.processor.read.metadata.ClassMetadata.Function;
import dev.casty.processor.read.metadata.ClassMetadata.Kind;
import dev.casty.processor.read.metadata.ClassMetadata.Parameter;
import dev.casty.processor.read.metadata.ClassMetadata.Property;
import dev.casty.processor.read.metadata.ClassMetadata.Trait;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import kotlin.metadata.Attributes;
import kotlin.metadata.ClassKind;
import kotlin.metadata.KmAnnotation;
import kotlin.metadata.KmClass;
import kotlin.metadata.KmClassifier;
import kotlin.metadata.KmConstructor;
import kotlin.metadata.KmFunction;
import kotlin.metadata.KmProperty;
import kotlin.metadata.KmType;
import kotlin.metadata.KmValueParameter;
import kotlin.metadata.MemberKind;
import kotlin.metadata.Modality;
import kotlin.metadata.Visibility;
import kotlin.metadata.jvm.JvmAttributes;
import kotlin.metadata.jvm.JvmExtensionsKt;
import kotlin.metadata.jvm.JvmMemberSignature;
import kotlin.metadata.jvm.JvmMetadataUtil;
import kotlin.metadata.jvm.KotlinClassMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The only class that links against kotlin-metadata-jvm. {@link BundledLibraryLoader} loads it on its own, so it must
 * not have nested classes or switch over an enum, which compiles to one.
 */
public final class LibraryDecoder implements MetadataDecoder {
    private static final String UNRESOLVED = "NonExistentClass";

    /** For the {@code ServiceLoader}. */
    public LibraryDecoder() {}

    /** Lenient reading accepts the metadata of compilers that are newer than the library. */
    @Override
    public ClassMetadata decode(int[] version, String[] data, String[] strings, int flags) {
        var annotation =
                JvmMetadataUtil.Metadata(KotlinClassMetadata.CLASS_KIND, version, data, strings, "", "", flags);
        var type = ((KotlinClassMetadata.Class) KotlinClassMetadata.readLenient(annotation)).getKmClass();
        boolean recordsAnnotations = Arrays.compare(version, new int[] {2, 4}) >= 0;
        return new ClassMetadata(
                kind(type),
                type.getSealedSubclasses().stream().map(LibraryDecoder::dotted).toList(),
                type.getConstructors().stream()
                        .sorted(Comparator.comparing(Attributes::isSecondary))
                        .map(each -> constructor(each, recordsAnnotations))
                        .toList(),
                type.getProperties().stream().map(LibraryDecoder::property).toList(),
                type.getFunctions().stream()
                        .map(each -> function(each, recordsAnnotations))
                        .toList(),
                type.getKmEnumEntries().stream()
                        .map(each -> new EnumEntry(each.getName(), names(each.getAnnotations())))
                        .toList(),
                type.getFunctions().stream().anyMatch(each -> Attributes.getKind(each) == MemberKind.DELEGATION)
                        || type.getProperties().stream()
                                .anyMatch(each -> Attributes.getKind(each) == MemberKind.DELEGATION));
    }

    private static Kind kind(KmClass type) {
        var kind = Attributes.getKind(type);
        if (kind == ClassKind.OBJECT) {
            return Kind.OBJECT;
        }
        if (kind == ClassKind.COMPANION_OBJECT) {
            return Kind.COMPANION;
        }
        if (kind == ClassKind.ENUM_CLASS) {
            return Kind.ENUM;
        }
        if (Attributes.getModality(type) == Modality.SEALED) {
            return Kind.SEALED;
        }
        if (Attributes.isValue(type)) {
            return Kind.VALUE_CLASS;
        }
        return Attributes.isData(type) && !type.getConstructors().isEmpty() ? Kind.DATA_CLASS : Kind.OTHER;
    }

    private static Constructor constructor(KmConstructor constructor, boolean recordsAnnotations) {
        return new Constructor(
                Attributes.getVisibility(constructor) == Visibility.PRIVATE,
                parameters(constructor.getValueParameters(), recordsAnnotations));
    }

    private static List<Parameter> parameters(List<KmValueParameter> parameters, boolean recordsAnnotations) {
        return parameters.stream()
                .map(each -> new Parameter(
                        each.getName(),
                        type(each.getType()),
                        Attributes.getDeclaresDefaultValue(each),
                        !recordsAnnotations && JvmAttributes.getHasAnnotationsInBytecode(each)))
                .toList();
    }

    private static Property property(KmProperty property) {
        var annotations = Attributes.isDelegated(property)
                ? property.getDelegateFieldAnnotations()
                : property.getBackingFieldAnnotations();
        return new Property(
                property.getName(),
                type(property.getReturnType()),
                traits(property),
                name(JvmExtensionsKt.getFieldSignature(property)),
                name(JvmExtensionsKt.getGetterSignature(property)),
                name(JvmExtensionsKt.getSetterSignature(property)),
                names(annotations));
    }

    private static Set<Trait> traits(KmProperty property) {
        var traits = EnumSet.noneOf(Trait.class);
        if (Attributes.isVar(property)) {
            traits.add(Trait.VAR);
        }
        if (Attributes.getVisibility(property) == Visibility.PRIVATE) {
            traits.add(Trait.PRIVATE);
        }
        if (Attributes.isLateinit(property)) {
            traits.add(Trait.LATEINIT);
        }
        if (Attributes.isDelegated(property)) {
            traits.add(Trait.DELEGATED);
        }
        if (Attributes.getHasConstant(property)) {
            traits.add(Trait.CONSTANT);
        }
        var setter = property.getSetter();
        if (Attributes.isNotDefault(property.getGetter()) || (setter != null && Attributes.isNotDefault(setter))) {
            traits.add(Trait.CUSTOM_ACCESSOR);
        }
        return Set.copyOf(traits);
    }

    private static Function function(KmFunction function, boolean recordsAnnotations) {
        var jvmName = name(JvmExtensionsKt.getSignature(function));
        return new Function(
                function.getName(),
                jvmName.isEmpty() ? function.getName() : jvmName,
                parameters(function.getValueParameters(), recordsAnnotations),
                type(function.getReturnType()),
                names(function.getAnnotations()),
                !recordsAnnotations && JvmAttributes.getHasAnnotationsInBytecode(function));
    }

    /** A star projection has no type. */
    private static ClassMetadata.Type type(@Nullable KmType type) {
        if (type == null) {
            return new ClassMetadata.Type("kotlin.Any", false, true, List.of());
        }
        var className = type.getClassifier() instanceof KmClassifier.Class named ? dotted(named.getName()) : "";
        boolean isResolved = !className.contains(UNRESOLVED);
        boolean isNullable = isResolved && Attributes.isNullable(type);
        return new ClassMetadata.Type(
                className,
                isNullable,
                isNullable || !isResolved || className.isEmpty() || type.getFlexibleTypeUpperBound() != null,
                type.getArguments().stream().map(each -> type(each.getType())).toList());
    }

    private static String name(@Nullable JvmMemberSignature signature) {
        return signature == null ? "" : signature.getName();
    }

    private static Set<String> names(List<KmAnnotation> annotations) {
        return annotations.stream().map(each -> dotted(each.getClassName())).collect(toUnmodifiableSet());
    }

    private static String dotted(String name) {
        return name.replace('/', '.');
    }
}
