package shop;

import dev.casty.annotation.*;
import dev.casty.stream.Emitted;
import java.util.ArrayList;
import java.util.List;

/** Follows two emitters with unrelated event types. */
@Actor
@Durable
@Keyed("watcher")
public final class Watcher {
    public record Read() {}

    private final World world;
    List<String> seen = new ArrayList<>();

    Watcher(@Provided World world) {
        this.world = world;
    }

    @On
    void account(Emitted<Account.Event> emitted) {
        world.facts.put("same-account-event", emitted.position().text());
        seen.add(emitted.event().toString());
    }

    @On
    void wallet(Emitted<Wallet.Event> emitted) {
        world.facts.put("same-wallet-event", emitted.position().text());
        seen.add(emitted.event().toString());
    }

    @On
    List<String> read(Read query) {
        return seen.stream().sorted().toList();
    }
}
