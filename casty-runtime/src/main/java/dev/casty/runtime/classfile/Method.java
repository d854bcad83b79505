package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.Member;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.util.ArrayList;
import java.util.List;

/** A method and the class that declares it. */
public record Method(ClassFile owner, Member member) {

    public MethodRef ref() {
        return new MethodRef(owner.name(), member.name(), member.descriptor());
    }

    public boolean matches(MethodRef called) {
        return member.name().equals(called.name()) && member.descriptor().equals(called.descriptor());
    }

    public boolean hasCode() {
        return member.code().isPresent();
    }

    /** Returns the declared type in each slot of the receiver and the parameters. */
    public List<String> operandTypes() {
        var types = new ArrayList<>(Descriptors.parameterSlots(member.descriptor()));
        if (!member.isStatic()) {
            types.addFirst(Descriptors.ofClass(owner.name()));
        }
        return types;
    }
}
