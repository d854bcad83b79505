package dev.casty.codec;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.Member;
import java.lang.classfile.Opcode;
import java.util.Arrays;
import java.util.Optional;

/**
 * The facts about a record that its class file has (JVMS 4.1). Reading them needs no reflection.
 *
 * @param hasPlainAccessors whether each accessor only returns a field
 */
record RecordFile(int components, boolean hasPlainAccessors) {

    /** {@code aload_0}, {@code getfield} with its operand, and a return. */
    private static final int GETTER_BYTES = 5;

    private static final byte[] GETTER_START = {(byte) Opcode.ALOAD_0.bytecode(), (byte) Opcode.GETFIELD.bytecode()};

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
                && method.code()
                        .filter(code -> code.codeLength() == GETTER_BYTES)
                        .filter(code ->
                                Arrays.equals(Arrays.copyOf(code.codeArray(), GETTER_START.length), GETTER_START))
                        .isPresent();
    }
}
