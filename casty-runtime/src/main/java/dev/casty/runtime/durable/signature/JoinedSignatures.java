package dev.casty.runtime.durable.signature;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The signatures of an entry's values. Their marks are stored apart from their types.
 *
 * @param types the signatures without their marks, concatenated
 * @param marks the marks of each signature, concatenated, without the empty ones at the end; null if none were recorded
 */
public record JoinedSignatures(String types, @Nullable String marks) {
    public static final JoinedSignatures NONE = new JoinedSignatures("", null);

    private static final String NO_MARKS = String.valueOf(Signatures.MARKS);

    public static JoinedSignatures of(List<String> signatures) {
        var types = new StringBuilder();
        var marks = new StringBuilder();
        int usedLength = -1;
        for (var each : signatures) {
            int end = Signatures.endOfType(each);
            types.append(each, 0, end);
            marks.append(end == each.length() ? NO_MARKS : each.substring(end));
            if (end < each.length()) {
                usedLength = end + 1 < each.length() ? marks.length() : Math.max(usedLength, 0);
            }
        }
        return new JoinedSignatures(types.toString(), usedLength < 0 ? null : marks.substring(0, usedLength));
    }

    /** Adds the next string that an entry has under the key of its signatures. The marks precede the types. */
    public JoinedSignatures and(String next) {
        return new JoinedSignatures(next, isNone() ? null : types);
    }

    /** An empty string of marks equals {@link #NONE}, but was stored. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isNone() {
        return this == NONE;
    }

    /**
     * Splits the signatures.
     *
     * @param expected the likely signatures, which are returned without parsing or copying if they match
     * @throws dev.casty.codec.CodecException if there are fewer signatures, or one is malformed
     */
    public List<String> split(List<String> expected) {
        var all = new String[expected.size()];
        int type = 0;
        int mark = 0;
        for (int i = 0; i < all.length; i++) {
            var likely = expected.get(i);
            int length = Signatures.endOfType(likely);
            boolean isSameType = types.regionMatches(type, likely, 0, length);
            int typeEnd = isSameType ? type + length : Signatures.end(types, type);
            var own = marks == null ? "" : mark == marks.length() ? NO_MARKS : marksAt(marks, mark);
            boolean isSame = isSameType && likely.length() == length + own.length() && likely.endsWith(own);
            all[i] = isSame ? likely : types.substring(type, typeEnd) + own;
            type = typeEnd;
            mark = marks == null ? 0 : Math.min(marks.length(), mark + own.length());
        }
        return List.of(all);
    }

    private static String marksAt(String marks, int start) {
        return marks.substring(start, new SignatureReader(marks, start).skipMarks());
    }
}
