package dev.casty.codec;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.Member;
import java.util.Arrays;
import java.util.Optional;

/**
 * The facts about a record that its class file has (JVMS 4.1). Reading them needs no reflection.
 *
 * @param hasPlainAccessors whether each accessor only returns a field
 */
record RecordFile(int components, boolean hasPlainAccessors) {

    /** The code's length, {@code aload_0} and {@code getfield}, which leaves room only for the field and a return. */
    private static final byte[] GETTER = {0, 0, 0, 5, 0x2a, (byte) 0xb4};

    /** The sizes of the stack and of the local variables precede the code. */
    private static final int CODE_OFFSET = 4;

    private static final ClassValue<Optional<RecordFile>> FILES = new ClassValue<>() {
        @Override
        protected Optional<RecordFile> computeValue(Class<?> record) {
            return ClassFile.of(record).map(RecordFile::read);
        }
    };

    /** Returns empty if the class file is not available, as in a native image, or has an unknown format. */
    static Optional<RecordFile> of(Class<?> record) {
        return FILES.get(record);
    }

    private static RecordFile read(ClassFile file) {
        var fields = file.instanceFields()
                .filter(each -> !each.isSynthetic())
                .map(Member::name)
                .toList();
        var getters = file.instanceMethods()
                .filter(RecordFile::isGetter)
                .map(Member::name)
                .toList();
        return new RecordFile(fields.size(), getters.containsAll(fields));
    }

    private static boolean isGetter(Member method) {
        return !method.isSynthetic()
                && method.descriptor().startsWith("()")
                && method.code().length > 0
                && Arrays.equals(method.code(), CODE_OFFSET, CODE_OFFSET + GETTER.length, GETTER, 0, GETTER.length);
    }
}
