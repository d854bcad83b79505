package dev.casty.tests.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.asm.ClassReader;
import org.springframework.asm.Type;

/** A reference from a class file to one of Netty's methods, constructors or fields. */
record NettyReference(String owner, String name, String descriptor) {
    /** The tags of field, method and interface method references in a constant pool (JVMS 4.4). */
    private static final Set<Integer> MEMBER_TAGS = Set.of(9, 10, 11);

    static Set<NettyReference> allIn(List<Path> folders) throws IOException {
        var found = new HashSet<NettyReference>();
        for (var folder : folders) {
            for (var file : Modules.files(folder)
                    .filter(each -> each.endsWith(".class"))
                    .toList()) {
                collect(new ClassReader(Files.readAllBytes(folder.resolve(file))), found);
            }
        }
        found.removeIf(each -> !each.owner.startsWith("io/netty/"));
        return found;
    }

    private static void collect(ClassReader file, Set<NettyReference> found) {
        var buffer = new char[file.getMaxStringLength()];
        for (int index = 1; index < file.getItemCount(); index++) {
            int offset = file.getItem(index); // zero for the second half of a long or double
            if (offset > 0 && MEMBER_TAGS.contains(file.readByte(offset - 1))) {
                int member = file.getItem(file.readUnsignedShort(offset + 2));
                found.add(new NettyReference(
                        file.readClass(offset, buffer),
                        file.readUTF8(member, buffer),
                        file.readUTF8(member + 2, buffer)));
            }
        }
    }

    boolean existsIn(ClassLoader netty) {
        try {
            var type = Class.forName(owner.replace('/', '.'), false, netty);
            return name.equals("<init>")
                    ? Stream.of(type.getDeclaredConstructors())
                            .anyMatch(
                                    each -> Type.getConstructorDescriptor(each).equals(descriptor))
                    : isMemberOf(type);
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }

    private boolean isMemberOf(Class<?> type) {
        return Stream.of(type.getDeclaredMethods()).anyMatch(each -> is(each.getName(), Type.getMethodDescriptor(each)))
                || Stream.of(type.getDeclaredFields())
                        .anyMatch(each -> is(each.getName(), each.getType().descriptorString()))
                || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .anyMatch(this::isMemberOf);
    }

    private boolean is(String otherName, String otherDescriptor) {
        return name.equals(otherName) && descriptor.equals(otherDescriptor);
    }
}
