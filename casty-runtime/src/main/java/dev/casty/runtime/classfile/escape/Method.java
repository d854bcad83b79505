package dev.casty.runtime.classfile.escape;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.Member;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.Descriptors;
import java.util.ArrayList;
import java.util.List;

/** A method and the class that declares it. */
record Method(ClassFile owner, Member member) {

    MethodRef ref() {
        return new MethodRef(owner.name(), member.name(), member.descriptor());
    }

    boolean matches(MethodRef called) {
        return member.name().equals(called.name()) && member.descriptor().equals(called.descriptor());
    }

    boolean hasCode() {
        return member.code().length > 0;
    }

    /** Returns the declared type in each slot of the receiver and the parameters. */
    List<String> operandTypes() {
        var types = new ArrayList<>(Descriptors.parameterSlots(member.descriptor()));
        if (!member.isStatic()) {
            types.addFirst(Descriptors.ofClass(owner.name()));
        }
        return types;
    }
}
