package dev.casty.runtime.classfile;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The constants, fields and methods of a class file. Classes have internal names, such as {@code java/lang/System}. */
public final class ClassFile {
    private final ClassModel model;
    private final List<Member> methods;

    /** A field that the class refers to. The owner may have inherited it. */
    public record FieldRef(String owner, String name, String descriptor) {
        static FieldRef of(MemberRefEntry entry) {
            return new FieldRef(
                    entry.owner().asInternalName(),
                    entry.name().stringValue(),
                    entry.type().stringValue());
        }
    }

    /** A method that the class refers to. The owner may have inherited it. */
    public record MethodRef(String owner, String name, String descriptor) {
        static MethodRef of(MemberRefEntry entry) {
            return new MethodRef(
                    entry.owner().asInternalName(),
                    entry.name().stringValue(),
                    entry.type().stringValue());
        }

        public boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    /**
     * A field or method.
     *
     * @param signature the generic signature, or the descriptor if the member is not generic
     */
    public record Member(int flags, String name, String descriptor, String signature, Optional<CodeAttribute> code) {
        static Member of(AttributedElement member, int flags, Utf8Entry name, Utf8Entry descriptor) {
            var signature = member.findAttribute(Attributes.signature()).map(each -> each.signature());
            return new Member(
                    flags,
                    name.stringValue(),
                    descriptor.stringValue(),
                    signature.orElse(descriptor).stringValue(),
                    member.findAttribute(Attributes.code()));
        }

        public boolean isStatic() {
            return (flags & ACC_STATIC) != 0;
        }

        public boolean isSynthetic() {
            return (flags & ACC_SYNTHETIC) != 0;
        }

        public boolean isOverridable() {
            return (flags & (ACC_PRIVATE | ACC_STATIC | ACC_FINAL)) == 0;
        }
    }

    private ClassFile(byte[] bytes) {
        model = java.lang.classfile.ClassFile.of().parse(bytes);
        methods = model.methods().stream()
                .map(each -> Member.of(each, each.flags().flagsMask(), each.methodName(), each.methodType()))
                .toList();
    }

    /** Returns empty if the file has an unknown format or is not available, as for a lambda or in a native image. */
    public static Optional<ClassFile> of(Class<?> type) {
        try {
            return read(type, type.getName().replace('.', '/'));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Reads a class file as a resource of {@code origin}, or returns empty if there is none. */
    public static Optional<ClassFile> read(Class<?> origin, String internalName) throws IOException {
        try (var file = origin.getResourceAsStream("/" + internalName + ".class")) {
            return file == null ? Optional.empty() : Optional.of(new ClassFile(file.readAllBytes()));
        } catch (IllegalArgumentException malformed) {
            throw new IOException(malformed);
        }
    }

    public String name() {
        return model.thisClass().asInternalName();
    }

    public boolean isFinal() {
        return (model.flags().flagsMask() & ACC_FINAL) != 0;
    }

    /** Returns empty for {@code Object}. */
    public Optional<String> superclass() {
        return model.superclass().map(ClassEntry::asInternalName);
    }

    public Stream<String> interfaces() {
        return model.interfaces().stream().map(ClassEntry::asInternalName);
    }

    /** Returns the strings in the code and in the annotations, and all names and descriptors. */
    public Stream<String> texts() {
        return constants(Utf8Entry.class).map(Utf8Entry::stringValue);
    }

    /** Returns the classes and array types that the code uses, and the nested, enclosing and permitted classes. */
    public Stream<String> referencedClasses() {
        return constants(ClassEntry.class).map(ClassEntry::asInternalName);
    }

    public Stream<Member> instanceFields() {
        return model.fields().stream()
                .map(each -> Member.of(each, each.flags().flagsMask(), each.fieldName(), each.fieldType()))
                .filter(each -> !each.isStatic());
    }

    /** Returns the methods, including the static ones and the constructors. */
    public Stream<Member> methods() {
        return methods.stream();
    }

    public Stream<Member> instanceMethods() {
        return methods.stream().filter(each -> !each.isStatic());
    }

    public Stream<FieldRef> accessedFields() {
        return constants(FieldRefEntry.class).map(FieldRef::of);
    }

    public Stream<MethodRef> calledMethods() {
        return constants(MemberRefEntry.class)
                .filter(each -> !(each instanceof FieldRefEntry))
                .map(MethodRef::of);
    }

    private <T> Stream<T> constants(Class<T> kind) {
        return StreamSupport.stream(model.constantPool().spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /**
     * Decodes one of this class's methods, or returns empty if it is abstract or native.
     *
     * @throws IllegalArgumentException if it has an obsolete instruction
     */
    public Optional<MethodBody> bodyOf(Member method) {
        return method.code().map(code -> new BytecodeReader(code).read());
    }
}
