package dev.casty.runtime.system;

import dev.casty.runtime.cell.Environment;
import dev.casty.runtime.cell.PathTarget;
import dev.casty.runtime.cell.spawn.SpawnRules;
import dev.casty.runtime.readmodel.keys.BlockingReads;
import dev.casty.runtime.readmodel.keys.JournalKeys;
import dev.casty.runtime.readmodel.keys.StoredKeys;
import dev.casty.spi.KeyType;
import dev.casty.spi.Target;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The keyed actors of a system that is not part of a cluster. Thread-safe. */
final class LocalKeyedActors {

    private final Environment environment;
    private final BlockingReads reads;

    /** The classes for which this system is known to have the journal and the dependencies. */
    private final Set<KeyType<?>> checked = ConcurrentHashMap.newKeySet();

    LocalKeyedActors(Environment environment, BlockingReads reads) {
        this.environment = environment;
        this.reads = reads;
    }

    Target target(KeyType<?> key, String name) {
        if (!checked.contains(key)) {
            SpawnRules.checkSpec(key.spec(name), true, name, environment);
            checked.add(key);
        }
        return PathTarget.ofKey(environment, name, key.type());
    }

    StoredKeys stored(KeyType<?> key) {
        var journal = environment.journal("/");
        if (journal == null) {
            throw new IllegalStateException(key.type().name() + " is @Durable, but the system has no journal:"
                    + " configure one with ActorSystem.builder().journal(FileJournal.at(path))");
        }
        return JournalKeys.local(key, journal, reads);
    }
}
