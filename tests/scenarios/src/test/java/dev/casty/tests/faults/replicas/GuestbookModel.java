package dev.casty.tests.faults.replicas;

import dev.casty.testkit.history.Model;
import java.util.ArrayList;
import java.util.List;

/** The sequential specification of a {@link Guestbook}. */
final class GuestbookModel implements Model<List<String>, Record, List<String>> {
    @Override
    public List<String> initial() {
        return List.of();
    }

    @Override
    public Step<List<String>, List<String>> apply(List<String> state, Record input) {
        return switch (input) {
            case Guestbook.Sign(var guest) -> signed(state, guest);
            case Guestbook.SignOnce(var guest) ->
                state.contains(guest) ? new Step<>(state, state) : signed(state, guest);
            case Guestbook.SignSlowly(var guest, var _) -> signed(state, guest);
            case Guestbook.Read() -> new Step<>(state, state);
            default -> throw new IllegalArgumentException("not part of the model: " + input);
        };
    }

    private static Step<List<String>, List<String>> signed(List<String> state, String guest) {
        var after = new ArrayList<>(state);
        after.add(guest);
        return new Step<>(after, after);
    }

    /** The list is append-only. */
    @Override
    public boolean mayAnswer(List<String> state, Record input, List<String> answer) {
        return answer.size() >= state.size() && answer.subList(0, state.size()).equals(state);
    }
}
