package dev.casty.runtime.classfile;

import java.util.ArrayList;
import java.util.List;

/** Parses field and method descriptors (JVMS 4.3), such as {@code (JLjava/util/List;)V}. */
public final class Descriptors {
    private Descriptors() {}

    public static String ofClass(String internalName) {
        return "L" + internalName + ";";
    }

    /** Returns the type in each slot of a method's parameters, so a {@code long} or a {@code double} occurs twice. */
    public static List<String> parameterSlots(String method) {
        var slots = new ArrayList<String>();
        int start = 1;
        while (method.charAt(start) != ')') {
            var type = method.substring(start, endOfType(method, start));
            slots.add(type);
            if (size(type) == 2) {
                slots.add(type);
            }
            start += type.length();
        }
        return slots;
    }

    private static int endOfType(String descriptor, int start) {
        return switch (descriptor.charAt(start)) {
            case '[' -> endOfType(descriptor, start + 1);
            case 'L' -> descriptor.indexOf(';', start) + 1;
            default -> start + 1;
        };
    }

    public static String returnType(String method) {
        return method.substring(method.lastIndexOf(')') + 1);
    }

    /** Returns the number of slots that a value of a type takes. */
    public static int size(String type) {
        return switch (type) {
            case "V" -> 0;
            case "J", "D" -> 2;
            default -> 1;
        };
    }
}
