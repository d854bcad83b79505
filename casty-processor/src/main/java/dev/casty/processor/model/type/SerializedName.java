package dev.casty.processor.model.type;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Pairs the name of a field, constant or type in the source with the stable name under which it is serialized. */
public record SerializedName(String name, String stableName) {
    /**
     * An invalid or duplicate stable name.
     *
     * @param index the position of the offending name in the list
     * @param reason a clause that describes the problem
     */
    public record Problem(int index, String reason) {}

    /** Returns the first invalid or duplicate name among names that are serialized together. */
    public static Optional<Problem> findProblem(List<SerializedName> all) {
        var owners = new HashMap<String, String>();
        for (int index = 0; index < all.size(); index++) {
            var reason = all.get(index).findProblem(owners);
            if (!reason.isEmpty()) {
                return Optional.of(new Problem(index, reason));
            }
        }
        return Optional.empty();
    }

    private String findProblem(HashMap<String, String> owners) {
        if (stableName.isEmpty() || stableName.startsWith("@")) {
            return "the stable name of " + name + " is \"" + stableName + "\": it must not be empty, nor begin with @";
        }
        var other = owners.put(stableName, name);
        return other == null
                ? ""
                : other + " and " + name + " are both called \"" + stableName + "\" where they are written";
    }
}
