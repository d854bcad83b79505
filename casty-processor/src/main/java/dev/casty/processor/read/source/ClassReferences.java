package dev.casty.processor.read.source;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads which classes a class file names, from its constant pool (JVMS 4.4). */
final class ClassReferences {
    private static final int HEADER_BYTES = 8;
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;<()\\[\\s]+)[;<]");

    private ClassReferences() {}

    /** Returns binary names such as {@code shop.Cart$Add}. A string constant may add one that names no class. */
    static List<String> in(Path classFile) throws IOException {
        var texts = new HashMap<Integer, String>();
        var classes = new ArrayList<Integer>();
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(classFile)))) {
            in.skipNBytes(HEADER_BYTES);
            readConstants(in, texts, classes);
        }
        return Stream.concat(
                        classes.stream().flatMap(each -> Stream.ofNullable(texts.get(each))),
                        texts.values().stream()
                                .flatMap(each -> IN_DESCRIPTOR.matcher(each).results())
                                .map(each -> each.group(1)))
                .map(each -> each.replace('/', '.'))
                .distinct()
                .toList();
    }

    private static void readConstants(DataInputStream in, Map<Integer, String> texts, List<Integer> classes)
            throws IOException {
        int count = in.readUnsignedShort();
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.put(index, in.readUTF());
                case 7 -> classes.add(in.readUnsignedShort());
                case 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("unknown constant tag " + tag);
            }
            index += tag == 5 || tag == 6 ? 2 : 1; // a long or a double takes two entries
        }
    }
}
