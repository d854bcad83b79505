package dev.casty.benchmarks.keyed;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;

/** Has a durable actor for each key, with default settings. */
final class ActorStore implements Store {
    private final ActorSystem system;

    ActorStore(Path folder) {
        system = ActorSystem.builder().journal(FileJournal.at(folder)).build();
    }

    @Override
    public void put(String key, String value) {
        SlotRef.of(system, key).ask(new Slot.Put(value));
    }

    @Override
    public String get(String key) {
        return SlotRef.of(system, key).ask(new Slot.Get());
    }
}
